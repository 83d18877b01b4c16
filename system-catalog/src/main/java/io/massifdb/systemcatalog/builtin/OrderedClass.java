package io.massifdb.systemcatalog.builtin;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.table.FixedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An operator class of `btree` or `hash`, as `pg_opclass` lists it. Indexes of these methods
/// compare as their types do, so such a class is only shown.
///
/// @param inputType the oid of the type that it compares
/// @param extension null for one of PostgreSQL's own
public record OrderedClass(
    long oid,
    String method,
    String name,
    long inputType,
    boolean isDefault,
    @Nullable Extension extension) {

  public static final String BTREE = "btree";

  private static final long CITEXT = TypeKind.CITEXT.oid();

  /// Each is a family of its own, with the same oid.
  public static final List<OrderedClass> OF_EXTENSIONS =
      List.of(
          new OrderedClass(8490, BTREE, "citext_ops", CITEXT, true, Extension.CITEXT),
          new OrderedClass(8491, BTREE, "citext_pattern_ops", CITEXT, false, Extension.CITEXT),
          new OrderedClass(8492, "hash", "citext_ops", CITEXT, true, Extension.CITEXT),
          ofExtension(8493, BTREE, "btree_hstore_ops", TypeKind.HSTORE, Extension.HSTORE),
          ofExtension(8494, "hash", "hash_hstore_ops", TypeKind.HSTORE, Extension.HSTORE),
          ofExtension(8495, BTREE, "ltree_ops", TypeKind.LTREE, Extension.LTREE),
          ofExtension(8496, BTREE, "vector_ops", TypeKind.VECTOR, Extension.VECTOR),
          ofExtension(8497, BTREE, "halfvec_ops", TypeKind.HALFVEC, Extension.VECTOR),
          ofExtension(8498, BTREE, "cube_ops", TypeKind.CUBE, Extension.CUBE));

  private static final List<OrderedClass> ALL = list();

  private static OrderedClass ofExtension(
      long oid, String method, String name, TypeKind type, Extension extension) {
    return new OrderedClass(oid, method, name, type.oid(), true, extension);
  }

  private static List<OrderedClass> list() {
    FixedTable table = new FixedTable("pg_opclass");
    List<OrderedClass> all = new ArrayList<>(OF_EXTENSIONS);
    for (List<@Nullable Object> row : table.content()) {
      Function<String, Object> value = column -> requireNonNull(row.get(table.ordinal(column)));
      all.add(
          new OrderedClass(
              (Long) value.apply("oid"),
              requireNonNull(AccessMethods.name((Long) value.apply("opcmethod"))),
              (String) value.apply("opcname"),
              (Long) value.apply("opcintype"),
              (Boolean) value.apply("opcdefault"),
              null));
    }
    return List.copyOf(all);
  }

  public static Optional<OrderedClass> named(String method, String name) {
    return ALL.stream().filter(it -> it.method.equals(method) && it.name.equals(name)).findFirst();
  }

  /// Returns the named class or, for an empty name, the type's default.
  public static OrderedClass of(String method, String name, SqlType type) {
    return name.isEmpty() ? defaultFor(method, type) : named(method, name).orElseThrow();
  }

  /// A key that PostgreSQL could not index is shown with the class of text.
  public static OrderedClass defaultFor(String method, SqlType type) {
    long input = inputFor(type);
    return ALL.stream()
        .filter(it -> it.isDefault && it.inputType == input && it.method.equals(method))
        .findFirst()
        .orElseGet(() -> named(method, "text_ops").orElseThrow());
  }

  /// Whether PostgreSQL takes a value of the type for one of the class's without converting it.
  public boolean accepts(SqlType type) {
    long own = inputFor(type);
    return own == inputType
        || switch (type.kind()) {
          case TEXT, VARCHAR -> inputType == TypeKind.CHAR.oid();
          case CITEXT -> inputType == TypeKind.TEXT.oid();
          case INT4 -> inputType == TypeKind.OID.oid();
          case BIT, VARBIT -> inputType == TypeKind.BIT.oid() || inputType == TypeKind.VARBIT.oid();
          default -> false;
        };
  }

  /// The input type of the classes that are meant for the type.
  private static long inputFor(SqlType type) {
    RangeType ranges = RangeType.of(type);
    if (ranges != null) {
      return (ranges.isMultirange() ? TypeKind.ANYMULTIRANGE : TypeKind.ANYRANGE).oid();
    }
    if (type.isArray()) {
      return TypeKind.ANYARRAY.oid();
    }
    TypeKind kind = type.kind();
    return switch (kind) {
      case VARCHAR -> TypeKind.TEXT.oid();
      case CIDR -> TypeKind.INET.oid();
      case ENUM -> TypeKind.ANYENUM.oid();
      default -> kind.catalogName().startsWith("reg") ? TypeKind.OID.oid() : kind.oid();
    };
  }
}
