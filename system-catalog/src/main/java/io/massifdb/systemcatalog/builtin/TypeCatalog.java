package io.massifdb.systemcatalog.builtin;

import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import io.massifdb.systemcatalog.table.FixedTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Looks up a type's `pg_type` and `pg_opclass` properties, for other tables that repeat them.
public final class TypeCatalog {
  public static final FixedTable TYPES = new FixedTable("pg_type", TypeCatalog::isKnown);

  private static final Map<Long, PgType> BY_OID = types();

  /// The columns of a row of pg_type that other tables need.
  public record PgType(
      long oid,
      String name,
      long length,
      boolean byValue,
      String alignment,
      String storage,
      long collation,
      String category) {
    public boolean isArray() {
      return name.startsWith("_");
    }
  }

  private TypeCatalog() {}

  private static boolean isKnown(List<@Nullable Object> row) {
    return SqlType.fromOid((int) number(row.getFirst()), -1) != null;
  }

  public static PgType of(SqlType type) {
    UserType user = (type.user() != null || !type.isArray() ? type : type.elementType()).user();
    if (user != null) {
      return user(type, user);
    }
    PgType found = BY_OID.get((long) type.oid());
    if (found == null) {
      throw new AssertionError("pg_type.txt lacks " + type);
    }
    return found;
  }

  /// A domain has the properties of its base type, apart from its name and oid.
  private static PgType user(SqlType type, UserType user) {
    UserType named = user instanceof UserType.DomainArray(DomainType element) ? element : user;
    String name = Quoting.parseIdentifier(named.name()).getLast();
    if (type.isArray() && type.domain() == null) {
      return new PgType(
          type.catalogOid(),
          "_" + name,
          -1,
          false,
          "i",
          "x",
          of(type.elementType()).collation(),
          "A");
    }
    if (type.row() != null && type.domain() == null) {
      return new PgType(type.oid(), name, -1, false, "d", "x", 0, "C");
    }
    if (user instanceof RangeDefinition range) {
      return new PgType(
          type.oid(),
          name,
          -1,
          false,
          of(range.subtype()).alignment().equals("d") ? "d" : "i",
          "x",
          0,
          "R");
    }
    if (type.domain() == null) {
      return new PgType(type.oid(), name, 4, true, "i", "p", 0, "E");
    }
    PgType base = of(type.base());
    return new PgType(
        type.catalogOid(),
        name,
        base.length(),
        base.byValue(),
        base.alignment(),
        base.storage(),
        base.collation(),
        base.category());
  }

  public static @Nullable PgType byOid(long oid) {
    return BY_OID.get(oid);
  }

  /// The type whose privileges apply to a built-in one: itself, its element or its range. Null for
  /// any other oid.
  public static @Nullable SqlType holderOfPrivileges(long oid) {
    PgType listed = byOid(oid);
    if (listed == null) {
      return null;
    }
    PgType holder = byName(listed.name().replaceFirst("^_", "").replace("multirange", "range"));
    return holder == null ? null : SqlType.fromOid((int) holder.oid(), -1);
  }

  public static @Nullable PgType byName(String name) {
    return BY_OID.values().stream().filter(it -> it.name().equals(name)).findFirst().orElse(null);
  }

  private static Map<Long, PgType> types() {
    int length = TYPES.ordinal("typlen");
    int byValue = TYPES.ordinal("typbyval");
    int category = TYPES.ordinal("typcategory");
    int alignment = TYPES.ordinal("typalign");
    int storage = TYPES.ordinal("typstorage");
    int collation = TYPES.ordinal("typcollation");
    Map<Long, PgType> types = new LinkedHashMap<>();
    for (List<@Nullable Object> row : TYPES.content()) {
      PgType type =
          new PgType(
              number(row.get(0)),
              String.valueOf(row.get(1)),
              number(row.get(length)),
              Boolean.TRUE.equals(row.get(byValue)),
              String.valueOf(row.get(alignment)),
              String.valueOf(row.get(storage)),
              number(row.get(collation)),
              String.valueOf(row.get(category)));
      types.put(type.oid(), type);
    }
    return types;
  }

  private static long number(@Nullable Object value) {
    return value instanceof Long number ? number : 0;
  }
}
