package io.massifdb.ddl.statement;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.extension.Extensions;
import io.massifdb.ddl.extension.SearchObjects;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Implements COMMENT. For kinds of objects that store no comment, it is accepted and ignored.
public final class Comments {
  private Comments() {}

  public static SchemaChange comment(Ddl.Comment statement, DdlContext context) {
    SqlIdentifier name = statement.name();
    return switch (statement.objectKind()) {
      case "table", "view", "materialized view" ->
          store(relation(name, context), "table", "", statement.text(), context);
      case "column" -> {
        int width = name.names.size();
        if (width < 2) {
          throw new SqlException(SqlState.SYNTAX_ERROR, "column name must be qualified");
        }
        TableDescriptor table = relation(name.getComponent(0, width - 1), context);
        String column = DdlContext.column(table, name.getComponent(width - 1)).name();
        yield store(table, "column", column, statement.text(), context);
      }
      case "index" -> {
        DdlContext.FoundIndex found =
            context.findIndex(name).orElseThrow(() -> DdlContext.undefinedTable(name));
        context.requireOwner("index", last(name), found.table().owner());
        yield store(found.table(), "index", found.index().name(), statement.text(), context);
      }
      case "constraint" -> {
        int width = name.names.size();
        TableDescriptor table = relation(name.getComponent(0, width - 1), context);
        if (!table.hasConstraint(last(name))) {
          throw new SqlException(
              SqlState.UNDEFINED_OBJECT,
              "constraint \"%s\" for table \"%s\" does not exist"
                  .formatted(last(name), table.name()));
        }
        yield store(table, "constraint", last(name), statement.text(), context);
      }
      case "trigger" -> Triggers.comment(name, statement.text(), context);
      case Policies.COMMENT_KIND -> {
        TableDescriptor table = relation(name.skipLast(1), context);
        yield store(
            table,
            Policies.COMMENT_KIND,
            Policies.existing(last(name), table).name(),
            statement.text(),
            context);
      }
      case "extension" -> Extensions.comment(last(name), statement.text(), context);
      case "text search configuration" ->
          SearchObjects.comment(SearchObject.Kind.CONFIGURATION, name, statement.text(), context);
      case "text search dictionary" ->
          SearchObjects.comment(SearchObject.Kind.DICTIONARY, name, statement.text(), context);
      case "schema" -> {
        context.requireOwner(context.schemaNamed(last(name)));
        yield SchemaChange.of(context.catalog());
      }
      default -> SchemaChange.of(context.catalog());
    };
  }

  private static TableDescriptor relation(SqlIdentifier name, DdlContext context) {
    Relation found = context.findRelation(name).orElseThrow(() -> DdlContext.undefinedTable(name));
    if (found instanceof TableDescriptor table) {
      context.requireOwner(table);
      return table;
    }
    throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + last(name) + "\" is not a table");
  }

  private static SchemaChange store(
      TableDescriptor table, String on, String name, @Nullable String text, DdlContext context) {
    return context.store(table.withProperties(table.properties().withComment(on, name, text)));
  }
}
