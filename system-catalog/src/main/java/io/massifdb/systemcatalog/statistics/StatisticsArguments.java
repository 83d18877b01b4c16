package io.massifdb.systemcatalog.statistics;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.NamedValue;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The arguments of one call of a function that imports statistics. As in PostgreSQL, a wrong one
/// gives a warning and is skipped, so that the rest of a dump still loads.
final class StatisticsArguments {
  private final Map<String, NamedValue> unread = new LinkedHashMap<>();
  private final SystemState session;
  private boolean valid = true;

  StatisticsArguments(List<@Nullable Object> arguments, SystemState session) {
    this.session = session;
    for (Object argument : arguments) {
      if (argument instanceof NamedValue named && named.value() != null) {
        unread.put(named.name().toLowerCase(Locale.ROOT), named);
      }
    }
    unread.remove("version");
  }

  /// Returns null if the argument is missing, NULL or of another type.
  @Nullable Object take(String name, SqlType type) {
    NamedValue argument = unread.remove(name);
    if (argument == null) {
      return null;
    }
    boolean literal = type.equals(SqlType.TEXT) && argument.type().equals(SqlType.UNKNOWN);
    if (literal || argument.type().sameKind(type)) {
      return argument.value();
    }
    reject(name);
    return null;
  }

  Object require(String name, SqlType type) {
    Object value = take(name, type);
    if (value == null) {
      throw SqlException.invalidParameter("argument \"" + name + "\" must not be null");
    }
    return value;
  }

  /// Returns `otherwise` also for a number outside the bounds, on which estimates would go wrong.
  double real(String name, double min, double max, double otherwise) {
    if (!(take(name, SqlType.FLOAT4) instanceof Double value)) {
      return otherwise;
    }
    if (value >= min && value <= max) {
      return value;
    }
    reject(name);
    return otherwise;
  }

  void reject(String name) {
    valid = false;
    session.report(Ignored.INVALID_STATISTICS.of("argument", name));
  }

  /// Reports the arguments that nobody has taken, and returns whether all were valid.
  ///
  /// @param known the arguments that PostgreSQL's function has
  boolean finish(Set<String> known) {
    for (String name : unread.keySet()) {
      if (known.contains(name)) {
        session.report(Ignored.UNUSED_STATISTICS.of("argument", name));
      } else {
        reject(name);
      }
    }
    return valid;
  }
}
