package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What COMMENT ON has said about an object and about those of its parts that have no descriptor.
public record ObjectComments(List<Comment> list) {

  public static final ObjectComments NONE = new ObjectComments(List.of());

  public ObjectComments {
    list = List.copyOf(list);
  }

  public record Comment(Target target, String text) {}

  /// What a comment is about. Descriptors store the kind.
  ///
  /// @param kind such as `table`, `column` or `constraint`, as COMMENT ON spells it
  /// @param name of a column, an index, a constraint or a policy; otherwise empty
  /// @param id of a cast, a collation or a publication; otherwise 0
  public record Target(String kind, String name, long id) {

    /// The object itself. A table or view is `table` instead.
    public static final Target WHOLE = named("", "");

    public static Target named(String kind, String name) {
      return new Target(kind, name, 0);
    }

    public static Target numbered(String kind, long id) {
      return new Target(kind, "", id);
    }
  }

  public Optional<String> on(Target target) {
    return list.stream().filter(it -> it.target().equals(target)).map(Comment::text).findFirst();
  }

  /// @param text null removes the comment
  public ObjectComments with(Target target, @Nullable String text) {
    List<Comment> changed = new ArrayList<>(keeping(it -> !it.equals(target)).list);
    if (text != null) {
      changed.add(new Comment(target, text));
    }
    return new ObjectComments(changed);
  }

  /// Moves the comment of a part to its new name.
  public ObjectComments renamed(String kind, String from, String to) {
    Target old = Target.named(kind, from);
    return with(old, null).with(Target.named(kind, to), on(old).orElse(null));
  }

  public ObjectComments keeping(Predicate<Target> test) {
    return new ObjectComments(Each.filter(list, it -> test.test(it.target())));
  }
}
