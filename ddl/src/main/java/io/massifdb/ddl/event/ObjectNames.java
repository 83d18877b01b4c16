package io.massifdb.ddl.event;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.database.Address;
import io.massifdb.systemcatalog.function.CatalogFunctionImplementations;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Names the objects of one catalog as event triggers see them, and finds objects by their names.
final class ObjectNames {
  /// @param name null unless schema and name alone identify the object
  record Names(
      String type,
      @Nullable String schema,
      @Nullable String name,
      String identity,
      ArrayValue path,
      ArrayValue arguments) {
    boolean isTemporary() {
      return CatalogNames.TEMPORARY.equals(schema);
    }
  }

  private final CatalogFunctionImplementations functions;

  ObjectNames(SystemContext context) {
    this.functions = new CatalogFunctionImplementations(context);
  }

  /// Null if the catalog has no such object.
  @Nullable Names of(Address address) {
    List<@Nullable Object> arguments =
        List.of(address.catalog(), address.oid(), (long) address.column());
    List<? extends @Nullable Object> identity = fields("pg_identify_object", arguments);
    if (!(identity.get(3) instanceof String whole)) {
      return null;
    }
    List<? extends @Nullable Object> parts = fields("pg_identify_object_as_address", arguments);
    String type = String.valueOf(identity.getFirst());
    ArrayValue path = (ArrayValue) requireNonNull(parts.get(1));
    // These have no schema of their own, and count as part of their table's.
    String schema =
        List.of("default value", "trigger", "policy").contains(type)
            ? (String) path.values().getFirst()
            : unquoted(identity.get(1));
    if (schema != null && CatalogNames.isTemporary(schema)) {
      String actual = schema;
      schema = CatalogNames.TEMPORARY;
      whole = whole.replace(actual + ".", schema + ".");
      path =
          ArrayValue.of(
              SqlType.TEXT,
              Each.map(
                  path.values(), it -> String.valueOf(it).replace(actual, CatalogNames.TEMPORARY)));
    }
    return new Names(
        type,
        schema,
        address.column() == 0 ? unquoted(identity.get(2)) : null,
        whole,
        path,
        (ArrayValue) requireNonNull(parts.get(2)));
  }

  private static @Nullable String unquoted(@Nullable Object name) {
    return name instanceof String text ? Quoting.parseIdentifier(text).getFirst() : null;
  }

  /// Finds an object as `pg_get_object_address` does.
  Address find(String type, List<String> names, List<String> arguments) {
    List<? extends @Nullable Object> found =
        fields(
            "pg_get_object_address",
            List.of(
                type, ArrayValue.of(SqlType.TEXT, names), ArrayValue.of(SqlType.TEXT, arguments)));
    return new Address(number(found, 0), number(found, 1), (int) number(found, 2));
  }

  /// The oid of a table, view, sequence or index; null if there is none.
  @Nullable Long relation(List<String> name) {
    return functions.lookUpStored(TypeKind.REGCLASS, dotted(name));
  }

  static String dotted(List<String> name) {
    return String.join(".", Each.map(name, Quoting::identifier));
  }

  private static long number(List<? extends @Nullable Object> values, int index) {
    return ((Number) requireNonNull(values.get(index))).longValue();
  }

  private List<? extends @Nullable Object> fields(
      String function, List<@Nullable Object> arguments) {
    return ((RecordValue) requireNonNull(functions.call(function, arguments))).values();
  }
}
