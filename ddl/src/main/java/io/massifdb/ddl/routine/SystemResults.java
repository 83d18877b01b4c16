package io.massifdb.ddl.routine;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Before format 13 a signature could not keep the row type of a system table. An SQL function that
/// returns such rows, as monitoring tools define for `pg_stat_activity`, got an output for each
/// column instead. It keeps that form when it is replaced.
final class SystemResults {
  private SystemResults() {}

  /// Rewrites a statement that replaces such a function, and returns any other unchanged.
  static RoutineChange.Create spelledOut(RoutineChange.Create create, DdlContext context) {
    RoutineChange.TypeName result = create.result();
    // In PL/pgSQL the outputs would be variables that clash with the table's column names.
    if (result == null
        || !create.body().language().equals(RoutineBody.SQL)
        || Each.any(create.parameters(), it -> it.mode() != null && it.mode().isOutput())
        || !(result.type().user() instanceof UserType.Name name)) {
      return create;
    }
    SystemRelation table = table(name.parts(), context);
    if (table == null || !replacesSpelledOut(create, context)) {
      return create;
    }
    RoutineParameter.Mode mode =
        create.returnsSet() ? RoutineParameter.Mode.TABLE : RoutineParameter.Mode.OUT;
    List<RoutineChange.Parameter> parameters = new ArrayList<>(create.parameters());
    for (SystemColumn column : table.columns()) {
      RoutineChange.TypeName type = new RoutineChange.TypeName(column.type(), List.of());
      parameters.add(new RoutineChange.Parameter(column.name(), mode, type, null));
    }
    return new RoutineChange.Create(
        create.word(),
        create.orReplace(),
        create.name(),
        parameters,
        null,
        create.returnsSet(),
        create.body(),
        create.options());
  }

  private static boolean replacesSpelledOut(RoutineChange.Create create, DdlContext given) {
    DdlContext context = given.forCreating(create.name(), false);
    List<SqlType> inputs =
        Each.map(Signatures.parameters(create.parameters(), context), RoutineParameter::type);
    String schema = context.targetSchema(create.name()).name();
    return Each.any(
        context.catalog().routines(context.databaseId(), schema, DdlContext.last(create.name())),
        it ->
            CatalogRoutines.areSame(it.inputTypes(), inputs)
                && it.parameters().size() > inputs.size());
  }

  /// Returns the system table of this name, or null if there is none or a user's type or table
  /// hides it.
  private static @Nullable SystemRelation table(List<String> name, DdlContext context) {
    if (CatalogNames.relation(name, context.catalog(), context.databaseId(), context.searchPath())
        .isPresent()) {
      return null;
    }
    String schema = name.size() > 1 ? name.get(name.size() - 2) : SystemSchemas.PG_CATALOG;
    // The function got its outputs when there was only version 15.
    return ListedRelations.ALL.relation(schema, name.getLast(), PostgresVersion.V15).orElse(null);
  }
}
