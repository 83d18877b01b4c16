package io.massifdb.expression.datatype;

import io.massifdb.expression.collation.CaselessOrder;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import org.jspecify.annotations.Nullable;

/// Gives the [DataType] of each [TypeKind]. Thread-safe.
public final class DataTypes {
  /// The order is kept beside the type, because each comparison asks for it.
  private record Entry(DataType type, @Nullable KeyOrder order) {}

  /// Filled on demand. Two threads may each make an entry, and either serves.
  private static final @Nullable Entry[] ENTRIES = new @Nullable Entry[TypeKind.values().length];

  private DataTypes() {}

  public static DataType of(TypeKind kind) {
    return entry(kind).type();
  }

  @SuppressWarnings("EnumOrdinal") // threads may not share an EnumMap that changes
  private static Entry entry(TypeKind kind) {
    Entry entry = ENTRIES[kind.ordinal()];
    if (entry == null) {
      entry = load(kind);
      ENTRIES[kind.ordinal()] = entry;
    }
    return entry;
  }

  private static Entry load(TypeKind kind) {
    DataType type = BuiltIns.ALL.newDataType(kind);
    // A kind without an oid, such as that of users' ranges, is no type by itself.
    return new Entry(type, kind.oid() == 0 ? null : type.order(SqlType.of(kind)));
  }

  /// Fits a value into the modifiers of its type. It leaves the elements of an array as they are.
  public static Object fit(Object value, SqlType type, boolean explicit) {
    return type.precision() < 0 && type.scale() < 0
        ? value
        : of(type.kind()).fit(value, type, explicit);
  }

  /// Null when values are ordered and equal as their datums are.
  public static @Nullable KeyOrder keyOrder(SqlType type) {
    Collation stated = type.stated();
    if (stated != null && !stated.isByCodePoints()) {
      return switch (type.kind()) {
        case JSONB -> null; // only the strings within it have the collation
        case CITEXT -> new CaselessOrder(stated.order(false));
        default -> stated.order(type.kind() == TypeKind.CHAR);
      };
    }
    return type.range() == null ? entry(type.kind()).order() : of(type.kind()).order(type);
  }

  /// Whether values sort as their datums do, and so do their elements or fields.
  public static boolean sortsAsDatum(SqlType type) {
    RowType row = type.row();
    return switch (type.kind()) {
      case JSONB, HSTORE -> false;
      case ARRAY -> sortsAsDatum(type.elementType());
      case RECORD -> row != null && Each.all(row.types(), DataTypes::sortsAsDatum);
      default -> keyOrder(type) == null;
    };
  }

  /// Whether the type has a [#keyOrder], or its elements or fields have.
  public static boolean hasKeyOrder(SqlType type) {
    if (type.isArray()) {
      return hasKeyOrder(type.elementType());
    }
    RowType row = type.row();
    return row != null ? Each.any(row.types(), DataTypes::hasKeyOrder) : keyOrder(type) != null;
  }
}
