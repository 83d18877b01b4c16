package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.OperatorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What the catalog says of an index's access method and operator classes.
public final class AccessMethods {
  private static final long BTREE = 403;
  private static final Map<String, Long> OIDS =
      Map.of("gin", 2742L, "gist", 783L, "spgist", 4000L, "brin", 3580L, "hash", 405L);

  /// The classes of inverted indexes are numbered from here, each with a family of the same oid.
  private static final long FIRST_CLASS = 8500;

  private AccessMethods() {}

  public static long oid(String method) {
    return OIDS.getOrDefault(method, BTREE);
  }

  public static long oid(IndexDescriptor index) {
    IndexMethod method = index.method();
    return method == null ? BTREE : oid(method.name());
  }

  public static long oid(OperatorClass operatorClass) {
    return FIRST_CLASS + OperatorClasses.all().indexOf(operatorClass);
  }

  /// The oid of the class of the key column at a place.
  public static long operatorClass(IndexDescriptor index, int place, SqlType type) {
    IndexMethod method = index.method();
    OperatorClass named = method == null ? null : method.operatorClass(place);
    return named == null ? TypeCatalog.operatorClass(type) : oid(named);
  }

  /// `pg_class.reloptions`; null for none.
  public static @Nullable ArrayValue options(IndexDescriptor index) {
    IndexMethod method = index.method();
    return method == null || method.options().isEmpty()
        ? null
        : ArrayValue.of(SqlType.TEXT, method.options());
  }
}
