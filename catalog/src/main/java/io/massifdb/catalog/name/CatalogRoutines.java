package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Looks up the routines that users defined.
public final class CatalogRoutines {
  private CatalogRoutines() {}

  /// The routines that a name or an id reference may mean, in the order of the search path, with
  /// their types as they are now. As in PostgreSQL, a temporary routine is found only by a name
  /// with a schema.
  public static List<RoutineDescriptor> visible(
      List<String> name, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    if (StoredText.isReference(name.getLast())) {
      return catalog.routine(StoredText.objectId(name.getLast())).stream()
          .map(it -> current(it, catalog))
          .toList();
    }
    List<String> schemas =
        new SearchOrder(catalog, databaseId, searchPath).schemasWithoutTemporary(name);
    List<RoutineDescriptor> found = new ArrayList<>();
    for (String schema : schemas) {
      for (RoutineDescriptor routine : catalog.routines(databaseId, schema, name.getLast())) {
        found.add(current(routine, catalog));
      }
    }
    return Collections.unmodifiableList(found);
  }

  /// Updates the user-defined types in a routine, which stores them as they were at its creation.
  public static RoutineDescriptor current(RoutineDescriptor routine, CatalogSnapshot catalog) {
    return routine.withTypes(type -> current(type, catalog));
  }

  private static SqlType current(SqlType type, CatalogSnapshot catalog) {
    if (type.isArray() && type.domain() == null) {
      SqlType element = type.elementWithDomain();
      return element.user() == null ? type : SqlType.declaredArray(current(element, catalog));
    }
    if (type.user() instanceof RowType row && !row.isNamed()) {
      return SqlType.row(
          RowType.of(
              Each.map(
                  row.fields(), it -> new RowType.Field(it.name(), current(it.type(), catalog)))));
    }
    if (type.user() == null) {
      return type;
    }
    return switch (catalog.relation(type.catalogOid()).orElse(null)) {
      case TypeDescriptor defined -> defined.type();
      case TableDescriptor table -> SqlType.row(CatalogTypes.rowType(table));
      case null, default -> type;
    };
  }

  /// Returns the name, qualified unless the search path finds it.
  public static String visibleName(
      RoutineDescriptor routine, CatalogSnapshot catalog, List<String> searchPath) {
    String name = routine.isOperator() ? routine.name() : Quoting.identifier(routine.name());
    return isVisible(routine, catalog, searchPath)
        ? name
        : Quoting.identifier(catalog.schema(routine.schemaId()).orElseThrow().name()) + "." + name;
  }

  /// As [#visibleName], for a call, which may leave out the arguments that have defaults.
  public static String calledName(
      RoutineDescriptor routine, CatalogSnapshot catalog, List<String> searchPath) {
    List<RoutineParameter> inputs = routine.inputs();
    boolean hidden =
        IntStream.rangeClosed(0, inputs.size())
            .filter(count -> count == inputs.size() || inputs.get(count).defaultSql() != null)
            .anyMatch(count -> !hiding(routine, count, catalog, searchPath).isEmpty());
    return visibleName(
        routine, catalog, hidden || Quoting.isBareKeyWord(routine.name()) ? List.of() : searchPath);
  }

  /// Whether the catalogs find the routine by its name and types. They may not list a built-in
  /// function that takes its calls.
  public static boolean isVisible(
      RoutineDescriptor routine, CatalogSnapshot catalog, List<String> searchPath) {
    return Each.all(
            hiding(routine, routine.inputs().size(), catalog, searchPath),
            it -> it.isNewerThan15() && !catalog.postgresVersion().listsLaterObjects())
        && visible(List.of(routine.name()), catalog, routine.databaseId(), searchPath).stream()
            .filter(it -> areSame(it.inputTypes(), routine.inputTypes()))
            .findFirst()
            .filter(it -> it.id() == routine.id())
            .isPresent();
  }

  /// The built-in functions that take a call in the routine's place.
  ///
  /// @param count how many arguments the call has
  private static List<Function> hiding(
      RoutineDescriptor routine, int count, CatalogSnapshot catalog, List<String> searchPath) {
    SearchOrder order = new SearchOrder(catalog, routine.databaseId(), searchPath);
    return Each.filter(
        FunctionLibrary.functions(routine.name()),
        it ->
            areSame(it.arguments(), routine.inputTypes().subList(0, count))
                && !order.hides(routine.schemaId(), Extension.of(it)));
  }

  /// Whether a call of this name may give another value each time, built-in or not.
  public static boolean mayBeVolatile(
      List<String> name, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    return FunctionLibrary.isVolatile(name.getLast())
        || Each.any(
            visible(name, catalog, databaseId, searchPath),
            it -> it.options().volatility() == RoutineOptions.Volatility.VOLATILE);
  }

  /// The type of each argument for a VARIADIC parameter; null if no such parameter can have the
  /// type.
  public static @Nullable SqlType variadicElement(SqlType type) {
    return switch (type.kind()) {
      case ANYARRAY -> SqlType.of(TypeKind.ANYELEMENT);
      case ANYCOMPATIBLEARRAY -> SqlType.of(TypeKind.ANYCOMPATIBLE);
      default -> type.isArray() ? type.elementWithDomain() : null;
    };
  }

  /// Whether two lists of argument types make the same signature.
  public static boolean areSame(List<SqlType> first, List<SqlType> second) {
    return Each.map(first, SqlType::catalogOid).equals(Each.map(second, SqlType::catalogOid));
  }
}
