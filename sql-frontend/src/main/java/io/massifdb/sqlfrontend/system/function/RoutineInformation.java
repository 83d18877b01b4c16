package io.massifdb.sqlfrontend.system.function;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.CatalogRoutines;
import io.massifdb.expression.function.system.CatalogFunctionPort;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.SystemContext;
import io.massifdb.sqlfrontend.system.routine.RoutineRows;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Answers the functions about the catalog that are asked about a user's routine, and passes on all
/// others. Confined to one statement.
public final class RoutineInformation implements CatalogFunctionPort {
  private final CatalogFunctionImplementations others;
  private final DatabaseView database;
  private final RegisteredNames names;

  public RoutineInformation(SystemContext context) {
    this.others = new CatalogFunctionImplementations(context);
    this.database = new DatabaseView(context);
    this.names = new RegisteredNames(database);
  }

  /// Whether it answers for the same catalog, user and search path.
  public boolean isFor(SystemContext context) {
    return others.isFor(context);
  }

  @Override
  public @Nullable Long lookUp(TypeKind kind, String name) {
    return others.lookUp(kind, name);
  }

  @Override
  public @Nullable Configuration searchConfiguration(long oid) {
    return others.searchConfiguration(oid);
  }

  @Override
  public @Nullable String display(TypeKind kind, long oid) {
    return others.display(kind, oid);
  }

  @Override
  public @Nullable Object call(String function, List<@Nullable Object> arguments) {
    boolean text = function.startsWith("pg_get_function");
    boolean visible = function.equals("pg_function_is_visible");
    RoutineDescriptor routine =
        text || visible || function.equals("obj_description")
            ? RoutineRows.of(CatalogFunctionImplementations.oid(arguments, 0), database)
                .orElse(null)
            : null;
    if (routine == null) {
      return others.call(function, arguments);
    }
    if (text) {
      return Objects.requireNonNull(names.routine(routine.id())).get(function);
    }
    if (visible) {
      return CatalogRoutines.isVisible(routine, database.catalog(), database.searchPath());
    }
    return arguments.size() == 1 || "pg_proc".equals(arguments.get(1)) ? routine.comment() : null;
  }

  @Override
  public List<RecordValue> rows(String function, List<@Nullable Object> arguments) {
    return others.rows(function, arguments);
  }
}
