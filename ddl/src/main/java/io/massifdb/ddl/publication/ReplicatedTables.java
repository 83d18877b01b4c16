package io.massifdb.ddl.publication;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sets a table's replica identity, and keeps that identity and the table's column lists and row
/// filters valid under other DDL.
public final class ReplicatedTables {
  private ReplicatedTables() {}

  public static SchemaChange setIdentity(
      TableDescriptor table, Ddl.AlterAction.SetReplicaIdentity action, DdlContext context) {
    if (action.identity() == TableReplication.Identity.INDEX) {
      requireIdentifying(table, action.index());
    }
    TableReplication replication =
        table.properties().replication().withIdentity(action.identity(), action.index());
    return SchemaChange.of(Publications.with(table, replication, context.catalog()));
  }

  private static void requireIdentifying(TableDescriptor table, String name) {
    IndexDescriptor index =
        table
            .index(name)
            .filter(it -> it.state().isPublic())
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "index \"%s\" for table \"%s\" does not exist".formatted(name, table.name())));
    String refusal = "cannot use %s index \"%s\" as replica identity";
    if (!index.unique() && !(index.isTemporalKey() && !index.isDeferrableKey())) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, refusal.formatted("non-unique", name));
    }
    if (index.predicateSql() != null) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, refusal.formatted("partial", name));
    }
    for (IndexColumn key : HashSharding.columns(table, index)) {
      ColumnDescriptor column = table.column(key.columnId());
      if (column.hidden()) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, refusal.formatted("expression", name));
      }
      if (column.nullable()) {
        throw new SqlException(
            SqlState.WRONG_OBJECT_TYPE,
            "index \"%s\" cannot be used as replica identity because column \"%s\" is nullable"
                .formatted(name, column.name()));
      }
    }
  }

  /// Updates replica identities and publication memberships after a statement has changed the
  /// indexes or columns that they refer to.
  public static SchemaChange followChanges(
      SchemaChange change, Statement statement, CatalogSnapshot before) {
    CatalogSnapshot catalog = change.catalog();
    for (TableDescriptor table : change.catalog().tablesChangedSince(before)) {
      TableDescriptor old = before.table(table.id()).orElse(null);
      TableReplication replication = table.properties().replication();
      if (old == null || replication.equals(TableReplication.NONE)) {
        continue;
      }
      TableReplication settled = followIndex(replication, old, table);
      for (TableReplication.Membership membership : replication.memberships()) {
        TableReplication.Membership followed = follow(membership, old, table, cascades(statement));
        settled =
            followed == null ? settled.without(membership.publicationId()) : settled.with(followed);
      }
      if (!settled.equals(replication)) {
        catalog = catalog.with(table.withProperties(table.properties().withReplication(settled)));
      }
    }
    return catalog == change.catalog() ? change : change.then(SchemaChange.of(catalog));
  }

  /// Statements other than ALTER TABLE drop a column only by CASCADE.
  private static boolean cascades(Statement statement) {
    return !(statement instanceof Ddl.Alter alter)
        || alter.actions().stream()
            .anyMatch(it -> it instanceof Ddl.AlterAction.DropColumn drop && drop.cascade());
  }

  private static TableReplication followIndex(
      TableReplication replication, TableDescriptor old, TableDescriptor table) {
    IndexDescriptor was = old.index(replication.indexName()).orElse(null);
    if (replication.identity() != TableReplication.Identity.INDEX || was == null) {
      return replication;
    }
    Optional<IndexDescriptor> now =
        table.allIndexes().stream().filter(it -> it.oid() == was.oid()).findFirst();
    for (int id : now.map(IndexDescriptor::columnIds).orElse(List.of())) {
      ColumnDescriptor column = table.column(id);
      if (column.nullable() && !column.hidden()) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "column \"" + column.name() + "\" is in index used as replica identity");
      }
    }
    return replication.withIdentity(
        replication.identity(), now.map(IndexDescriptor::name).orElse(""));
  }

  /// Returns null if the table leaves the publication because a column that it needs is dropped.
  private static TableReplication.@Nullable Membership follow(
      TableReplication.Membership membership,
      TableDescriptor old,
      TableDescriptor table,
      boolean cascade) {
    String filter = membership.filterSql();
    List<Integer> read = filter == null ? List.of() : StoredText.ownColumns(filter);
    Set<Integer> used = new TreeSet<>(membership.columnIds());
    used.addAll(read);
    Set<Integer> listed = new TreeSet<>();
    for (int id : used) {
      ColumnDescriptor was = old.column(id);
      // A column whose type changes may get a new id.
      ColumnDescriptor now =
          table
              .findColumn(id)
              .filter(it -> it.state().isPublic())
              .or(() -> table.column(was.name()).filter(it -> it.state().isPublic()))
              .orElse(null);
      if (now == null && cascade) {
        return null;
      }
      if (now == null) {
        throw new SqlException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop column %s of table %s because other objects depend on it"
                .formatted(was.name(), table.name()),
            "A publication of the table depends on the column.",
            "Use DROP ... CASCADE to drop the dependent objects too.");
      }
      if (read.contains(id) && (now.id() != id || !now.type().equals(was.type()))) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot alter type of a column used by a publication WHERE clause");
      }
      if (membership.columnIds().contains(id)) {
        listed.add(now.id());
      }
    }
    return new TableReplication.Membership(
        membership.id(), membership.publicationId(), List.copyOf(listed), filter);
  }
}
