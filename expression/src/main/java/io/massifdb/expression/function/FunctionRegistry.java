package io.massifdb.expression.function;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.call.Function.Kind;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.kvapi.FormatFeature;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the entries of the library. A signature reads `name(type, type) result`; `type=` marks
/// an argument that may be left out, `variadic type` the last one that may be repeated.
public final class FunctionRegistry {
  /// Ends the names of the functions behind casts, which no call can name.
  public static final String CAST = "?cast";

  /// Ends the names of the functions that take the arguments behind VARIADIC as one array.
  public static final String VARIADIC = "?variadic";

  private final List<Entry> entries = new ArrayList<>();
  private boolean marksAdded;

  public static final class Entry {
    private final String name;
    private final List<SqlType> arguments = new ArrayList<>();
    private final SqlType result;
    private final Kind kind;
    private final Set<Flag> flags;
    private final Function.Implementation implementation;
    private int optional;
    private boolean variadic;
    private @Nullable Extension extension;
    private FormatFeature feature = FormatFeature.BASE;

    Entry(String signature, Kind kind, Set<Flag> flags, Function.Implementation implementation) {
      int open = signature.lastIndexOf('(');
      int close = signature.lastIndexOf(')');
      this.name = signature.substring(0, open);
      this.result = type(signature.substring(close + 1).trim());
      this.kind = kind;
      this.flags = flags;
      this.implementation = implementation;
      String list = signature.substring(open + 1, close);
      if (!list.isBlank()) {
        for (String part : list.split(",", -1)) {
          addArgument(part.trim());
        }
      }
    }

    private void addArgument(String part) {
      String text = part;
      if (text.endsWith("=")) {
        optional++;
        text = text.substring(0, text.length() - 1);
      }
      if (text.startsWith("variadic ")) {
        variadic = true;
        text = text.substring("variadic ".length());
      }
      arguments.add(type(text));
    }

    private static SqlType type(String name) {
      SqlType type = SqlType.fromName(name);
      if (type == null) {
        throw new AssertionError("unknown type in a signature: " + name);
      }
      return type;
    }

    public Entry with(Flag... more) {
      flags.addAll(List.of(more));
      return this;
    }

    /// Says what a node needs to know this function. Until that is active, only the gateway runs
    /// it. Every new function must say this, and keeps [#added] once the feature is gone.
    public Entry since(FormatFeature needed) {
      feature = needed;
      return added();
    }

    /// See [Flag#NEWER_THAN_15].
    public Entry newerThan15() {
      return added().with(Flag.NEWER_THAN_15);
    }

    /// See [Flag#ADDED].
    public Entry added() {
      return with(Flag.ADDED);
    }

    /// A function that takes or returns a type of an extension belongs to that extension.
    private Function build() {
      Extension owner = extension != null ? extension : Extension.of(result);
      for (SqlType argument : arguments) {
        owner = owner != null ? owner : Extension.of(argument);
      }
      if (owner == Extension.VECTOR) {
        added();
      }
      if (owner != null && owner.feature() != FormatFeature.BASE) {
        since(FormatFeature.later(feature, owner.feature()));
      }
      Function.Origin origin =
          owner == null ? Function.Origin.BUILT_IN : new Function.Origin.OfExtension(owner);
      return new Function(
          name,
          arguments,
          optional,
          result,
          kind,
          variadic,
          flags,
          implementation,
          origin,
          feature);
    }
  }

  /// Gives [Flag#ADDED] to the functions that are registered from now on.
  public void addedFromHereOn() {
    marksAdded = true;
  }

  /// Registers functions as members of an extension.
  public void extension(Extension extension, Consumer<FunctionRegistry> members) {
    int first = entries.size();
    members.accept(this);
    entries.subList(first, entries.size()).forEach(it -> it.extension = extension);
  }

  private Entry add(Entry entry) {
    entries.add(marksAdded ? entry.added() : entry);
    return entry;
  }

  /// Registers a function that returns NULL if any argument is NULL.
  public Entry strict(String signature, Function.Scalar implementation) {
    return add(new Entry(signature, Kind.SCALAR, EnumSet.of(Flag.STRICT), implementation));
  }

  /// Registers a function that is also called with NULL arguments.
  public Entry lax(String signature, Function.Scalar implementation) {
    return add(new Entry(signature, Kind.SCALAR, EnumSet.noneOf(Flag.class), implementation));
  }

  /// Registers an explicit cast as a function, which can say what a node needs to know it.
  public Entry cast(SqlType from, SqlType to, Function.Scalar implementation) {
    return strict(
        castName(to) + "(" + from.kind().catalogName() + ") " + to.kind().catalogName(),
        implementation);
  }

  public static String castName(SqlType to) {
    return to.kind().catalogName() + CAST;
  }

  public Entry rows(String signature, Function.SetReturning implementation) {
    return add(new Entry(signature, Kind.SET_RETURNING, EnumSet.of(Flag.STRICT), implementation));
  }

  /// Registers a set-returning function that is also called with NULL arguments.
  public Entry laxRows(String signature, Function.SetReturning implementation) {
    return add(
        new Entry(signature, Kind.SET_RETURNING, EnumSet.noneOf(Flag.class), implementation));
  }

  /// Registers an aggregate that does not need the session.
  public Entry aggregate(
      String signature, BiFunction<List<SqlType>, SqlType, Accumulator> implementation) {
    return aggregate(signature, (types, result, _) -> implementation.apply(types, result));
  }

  public Entry aggregate(String signature, Function.Aggregate implementation) {
    return add(new Entry(signature, Kind.AGGREGATE, EnumSet.noneOf(Flag.class), implementation));
  }

  /// Registers an aggregate that each range can compute over its own rows.
  public Entry mergeable(
      String signature, BiFunction<List<SqlType>, SqlType, Accumulator> implementation) {
    return aggregate(signature, implementation).with(Flag.MERGEABLE);
  }

  public List<Function> build() {
    return entries.stream().map(Entry::build).toList();
  }
}
