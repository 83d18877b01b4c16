package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// A case while it is generated: its features, its steps so far and the objects that they define.
///
/// The draft assumes that every step succeeds. Where one fails, later steps may name something that
/// does not exist, and both servers must then refuse them alike.
final class CrossDraft {
  static final List<String> ROLES = List.of("fuzz_ann", "fuzz_bob", "fuzz_eve");

  /// Separates statements. No statement contains a line break.
  static final String NEXT = ";\n";

  /// A case has about half of these. With all of them, few rows would pass every rule.
  enum Feature {
    PARTITIONS,
    TRIGGERS,
    POLICIES,
    VIEWS,
    GENERATED_COLUMNS,
    DEFERRABLE,
    EXCLUSION,
    FOREIGN_KEYS,
    INDEXES,
    COLLATIONS,
    /// Defaults, triggers and policies whose result depends on the rows inserted before.
    NUMBERING,
    PRIVILEGES,
    EXTENSIONS
  }

  final Choices choices;
  final List<CrossTable> tables = new ArrayList<>();
  private final Set<Feature> features = EnumSet.noneOf(Feature.class);
  private final List<Tree> steps = new ArrayList<>();
  private final Map<String, String> defined = new HashMap<>();
  private int names;

  /// Whether the case is compared with a copy, which has no temporary tables.
  boolean isCopied;

  private final boolean newerSql;

  CrossDraft(Choices choices, boolean newerSql) {
    this.newerSql = newerSql;
    this.choices = choices;
    for (Feature feature : Feature.values()) {
      if (choices.percent(55)) {
        features.add(feature);
      }
    }
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  boolean uses(Feature feature, int percent) {
    return has(feature) && choices.percent(percent);
  }

  /// Whether the other server is PostgreSQL 18.
  boolean isBeside18() {
    return newerSql;
  }

  /// Whether to use the SQL of PostgreSQL 16 to 18 here. A case without it draws nothing, so its
  /// seed gives the same steps as ever.
  boolean usesNewerSql(int percent) {
    return newerSql && choices.percent(percent);
  }

  void add(Object... parts) {
    steps.add(Tree.node("", parts));
  }

  /// Adds a step that runs as the role. Other steps run as the superuser.
  void addAs(String role, Object... parts) {
    add(Tree.option("SET ROLE " + role + NEXT), Tree.node("", parts));
  }

  /// Returns the name of an object, and defines the object when the case first needs it.
  String once(String key, Supplier<String> define) {
    String name = defined.get(key);
    if (name == null) {
      name = define.get();
      defined.put(key, name);
    }
    return name;
  }

  String once(String name, String... definition) {
    return once(
        name,
        () -> {
          add(String.join(NEXT, definition));
          return name;
        });
  }

  boolean defines(String key) {
    return defined.containsKey(key);
  }

  String newName(String prefix) {
    return prefix + ++names;
  }

  String role() {
    return choices.of(ROLES);
  }

  CrossTable table() {
    return choices.of(tables);
  }

  /// A clause that is present at times, and that shrinking may remove.
  Tree maybe(int percent, Object... parts) {
    return choices.percent(percent) ? Tree.option(parts) : Tree.word("");
  }

  List<Tree> steps() {
    return List.copyOf(steps);
  }
}
