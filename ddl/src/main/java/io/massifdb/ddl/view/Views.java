package io.massifdb.ddl.view;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE VIEW and REFRESH MATERIALIZED VIEW.

public final class Views {
  private Views() {}

  /// CREATE VIEW, once the query's columns are known.
  public static SchemaChange createView(
      Ddl.CreateView statement, List<String> queryColumns, List<SqlType> types, DdlContext given) {
    if (statement.temporary() || !readsTemporary(statement.querySql(), given)) {
      return defineView(
          statement,
          queryColumns,
          types,
          given.forCreating(statement.name(), statement.temporary()));
    }
    return defineView(statement, queryColumns, types, given.forTemporary())
        .with(
            new SchemaChange.Notice(
                "00000", "view \"" + last(statement.name()) + "\" will be a temporary view"));
  }

  private static SchemaChange defineView(
      Ddl.CreateView statement,
      List<String> queryColumns,
      List<SqlType> types,
      DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(statement.name());
    String name = last(statement.name());
    List<String> names = named(statement.columns(), queryColumns);
    Optional<Relation> existing =
        context.catalog().relation(context.databaseId(), schema.name(), name);
    long id;
    if (existing.isPresent() && statement.orReplace()) {
      context.requireOwner(existing.get());
      id = replaceable(existing.get(), names, types);
    } else {
      context.requireFree(schema.id(), name);
      id = context.newId().getAsLong();
    }
    Set<String> distinct = new LinkedHashSet<>();
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (!distinct.add(names.get(i))) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN, "column \"" + names.get(i) + "\" specified more than once");
      }
      columns.add(ColumnDescriptor.of(i + 1, names.get(i), types.get(i).withoutTableNames(), true));
    }
    TableDescriptor view =
        TableDescriptor.view(
                id,
                context.databaseId(),
                schema.id(),
                name,
                columns,
                statement.querySql(),
                Owner.named(context.user()))
            .withVersion(existing.map(Relation::version).orElse(0L) + 1)
            .withProperties(withOptions(TableProperties.NONE, statement));
    view = Definitions.resolved(view, context);
    if (existing.orElse(null) instanceof TableDescriptor replaced) {
      for (ColumnDescriptor old : replaced.columns()) {
        view = view.withColumn(old.id(), it -> it.withDefault(old.defaultSql()));
      }
      view =
          view.withProperties(withOptions(replaced.properties(), statement))
              .withOwner(replaced.owner());
      // Scripts often repeat an unchanged definition. That must not create a catalog version and
      // invalidate plans.
      if (view.withVersion(replaced.version()).equals(replaced)) {
        return SchemaChange.of(context.catalog());
      }
    }
    Policies.requireCheckable(view, context.catalog());
    return SchemaChange.of(context.catalog().with(view));
  }

  private static TableProperties withOptions(TableProperties view, Ddl.CreateView statement) {
    return view.withCheckOption(statement.checkOption())
        .withSecurity(view.security().withOptions(statement.security()))
        .withViewOptions(OptionList.NONE.with(statement.options()));
  }

  private static long replaceable(Relation existing, List<String> names, List<SqlType> types) {
    if (!(existing instanceof TableDescriptor view) || !view.isView()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "\"" + existing.name() + "\" is not a view");
    }
    if (names.size() < view.columns().size()) {
      throw new SqlException(SqlState.INVALID_TABLE_DEFINITION, "cannot drop columns from view");
    }
    for (int i = 0; i < view.columns().size(); i++) {
      ColumnDescriptor column = view.columns().get(i);
      if (!column.name().equals(names.get(i))) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot change name of view column \"%s\" to \"%s\""
                .formatted(column.name(), names.get(i)));
      }
      if (!column.type().equals(types.get(i).withoutTableNames())) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot change data type of view column \"%s\" from %s to %s"
                .formatted(column.name(), column.type().sqlName(), types.get(i).sqlName()));
      }
    }
    return view.id();
  }

  /// Changes the descriptor for REFRESH MATERIALIZED VIEW. The session writes the rows.
  public static SchemaChange refresh(Ddl.RefreshMaterializedView statement, DdlContext context) {
    TableDescriptor view = materializedView(statement, context);
    context.requireMaintenance(view);
    // Rows can be ingested into fresh indexes, but that blocks the view's readers.
    if (!statement.concurrently() && Truncation.mayMove(view)) {
      view = Truncation.emptied(view);
    }
    return context.store(
        view.withProperties(view.properties().withPopulated(statement.withData())));
  }

  public static TableDescriptor materializedView(
      Ddl.RefreshMaterializedView statement, DdlContext context) {
    Relation found =
        context
            .findRelation(statement.name())
            .orElseThrow(() -> DdlContext.undefinedTable(statement.name()));
    if (found instanceof TableDescriptor table && table.isMaterializedView()) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE,
        "\"" + last(statement.name()) + "\" is not a materialized view");
  }

  public static List<String> named(List<SqlIdentifier> given, List<String> found) {
    if (given.size() > found.size()) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "too many column names were specified");
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      names.add(i < given.size() ? last(given.get(i)) : found.get(i));
    }
    return names;
  }

  /// Determines whether a new view's query reads a temporary relation, which makes the view
  /// temporary.
  public static boolean readsTemporary(String query, DdlContext context) {
    if (!Each.any(context.searchPath(), CatalogNames::isTemporary)) {
      return false;
    }
    // The answer decides the view's schema, so the query is resolved for a view without one.
    TableDescriptor view =
        TableDescriptor.view(
            0, context.databaseId(), 0, "", List.of(), query, Owner.named(context.user()));
    return DefinitionTree.any(
        Definition.queryOf(Definitions.resolved(view, context)),
        node ->
            node instanceof FromItem.Table table
                && CatalogNames.isTemporary(
                    StoredText.objectId(table.name().getLast()), context.catalog()));
  }
}
