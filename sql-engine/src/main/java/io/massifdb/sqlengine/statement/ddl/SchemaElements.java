package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import java.util.List;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlIdentifier;

/// Runs the statements that CREATE SCHEMA lists. As in PostgreSQL, they run in the name of the
/// schema's owner, with the schema at the head of the search path.
final class SchemaElements {
  private final SessionContext session;
  private final CatalogView catalogView;
  private final SchemaDescriptor schema;

  SchemaElements(SessionContext session, CatalogView catalogView, SchemaDescriptor schema) {
    this.session = session;
    this.catalogView = catalogView;
    this.schema = schema;
  }

  void run(List<Ddl.SchemaElement> elements, Consumer<Ddl.SchemaElement> runner) {
    // The temporary schema is named so that it does not come first.
    String rest = session.settings().get("search_path");
    String path = Quoting.identifier(schema.name()) + ", pg_temp, " + rest;
    var _ =
        session
            .settings()
            .during(
                List.of(new DefaultSetting(0, "search_path", path)),
                () -> session.user().as(schema.owner(), () -> runAll(elements, runner)));
  }

  private boolean runAll(List<Ddl.SchemaElement> elements, Consumer<Ddl.SchemaElement> runner) {
    for (Ddl.SchemaElement element : elements) {
      requireInSchema(element.statement());
      runner.accept(element);
      // A view that reads a temporary table has gone to the temporary schema.
      if (element.statement() instanceof Ddl.CreateView view && !exists(view.name())) {
        throw temporary();
      }
    }
    return true;
  }

  private void requireInSchema(Ddl statement) {
    switch (statement) {
      case Ddl.CreateSequence it -> requireNew(it.name(), it.temporary());
      case Ddl.CreateTable it -> requireNew(it.name(), it.temporary());
      case Ddl.CreateView it -> requireNew(it.name(), it.temporary());
      case Ddl.CreateIndex it when it.concurrently() ->
          throw new SqlException(
              SqlState.ACTIVE_SQL_TRANSACTION,
              "CREATE INDEX CONCURRENTLY cannot be executed within CREATE SCHEMA");
      case Ddl.CreateIndex it -> requireExisting(it.table());
      case Ddl.DefineTrigger(TriggerChange.Create it) -> requireExisting(it.table());
      default -> {} // a GRANT may be about any object
    }
  }

  private void requireNew(SqlIdentifier name, boolean temporary) {
    requireResolvedHere(name);
    if (temporary) {
      throw temporary();
    }
  }

  private static SqlException temporary() {
    return new SqlException(
        SqlState.INVALID_TABLE_DEFINITION,
        "cannot create temporary relation in non-temporary schema");
  }

  private boolean exists(SqlIdentifier name) {
    return catalogView
        .catalog()
        .relation(session.databaseId(), schema.name(), name.names.getLast())
        .isPresent();
  }

  private void requireExisting(SqlIdentifier table) {
    requireResolvedHere(table);
    String name = table.names.getLast();
    if (!exists(table)) {
      throw new SqlException(
          SqlState.UNDEFINED_TABLE,
          "relation \"" + schema.name() + "." + name + "\" does not exist");
    }
  }

  private void requireResolvedHere(SqlIdentifier name) {
    List<String> parts = name.names;
    if (parts.size() > 1 && !parts.get(parts.size() - 2).equals(schema.name())) {
      throw new SqlException(
          new SqlState("42P15"),
          "CREATE specifies a schema (%s) different from the one being created (%s)"
              .formatted(parts.get(parts.size() - 2), schema.name()));
    }
    // The search path skips a schema that default privileges keep its owner from using.
    if (session.searchPath().all().indexOf(schema.name()) != 0) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for schema " + schema.name());
    }
  }
}
