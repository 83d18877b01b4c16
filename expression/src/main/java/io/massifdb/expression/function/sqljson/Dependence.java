package io.massifdb.expression.function.sqljson;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.Comparator;
import java.util.stream.Stream;

/// How far an SQL/JSON construct depends on the session. That follows from its types and its path,
/// so the library has each function once for each constant, and the binder chooses.
public enum Dependence {
  NONE("?"),
  /// A conversion reads the session or the catalog, but PostgreSQL counts it as immutable.
  SESSION("?session"),
  /// No index and no generated column may have it.
  MUTABLE("?mutable");

  private final String suffix;

  Dependence(String suffix) {
    this.suffix = suffix;
  }

  String nameOf(String function) {
    return function + suffix;
  }

  /// Whether the function is the variant for this dependence.
  public boolean marks(Function function) {
    return function.name().endsWith(suffix);
  }

  public Dependence and(Dependence other) {
    return Stream.of(this, other).max(Comparator.naturalOrder()).orElseThrow();
  }

  /// For writing a value of the type as JSON. PostgreSQL does not look into arrays and rows.
  public static Dependence ofWriting(SqlType type) {
    return switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMPTZ, INTERVAL, MONEY, ENUM, RECORD, ARRAY -> MUTABLE;
      default -> type.kind().category() == 'R' || isStyled(type) ? MUTABLE : NONE;
    };
  }

  /// For reading an item as a value of the type.
  public static Dependence ofReading(SqlType type) {
    return isReadAlike(type) ? NONE : SESSION;
  }

  private static boolean isReadAlike(SqlType type) {
    RowType row = type.row();
    if (type.domain() != null) {
      return false;
    }
    if (row != null || type.isArray()) {
      return row != null
          ? Each.all(row.types(), Dependence::isReadAlike)
          : isReadAlike(type.elementWithDomain());
    }
    return "DT".indexOf(type.kind().category()) < 0 && !isStyled(type);
  }

  private static boolean isStyled(SqlType type) {
    return type.kind().isRegistered() || DataTypes.of(type.kind()).hasStyledText();
  }
}
