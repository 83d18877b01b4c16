package io.massifdb.backup.restore;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import java.util.List;

/// Lets a role that is no superuser restore only what it owns and could create today.
///
/// @param user the role's rights in the session's database, under the catalog before the restore
record RestoreRights(Rights user) {
  void requireOwner(Relation relation) {
    if (!user.owns(relation.owner())) {
      throw Authorizer.refusal("must be owner of " + relation.kindName() + " " + relation.name());
    }
  }

  boolean mayMove(SequenceDescriptor sequence) {
    return user.may("usage", sequence) || user.may("update", sequence);
  }

  /// @param after the catalog with the restored objects
  void requireFor(CatalogSnapshot after, List<Refill> refills) {
    if (user.isUnrestricted()) {
      return;
    }
    for (DescriptorChange change : after.changesSince(user.catalog())) {
      switch (change.after()) {
        case Relation relation -> requireMayCreate(relation, after);
        case SchemaDescriptor schema when change.before() == null ->
            requireMayCreate(schema, after);
        case null, default ->
            throw Authorizer.refusal(
                "must be superuser to restore the roles, collations, extensions or text search"
                    + " objects that the tables need");
      }
    }
    refills.forEach(it -> requireMayRefill(it.present(after), after));
  }

  private void requireMayCreate(SchemaDescriptor schema, CatalogSnapshot after) {
    DatabaseDescriptor database = after.database(schema.databaseId()).orElseThrow();
    if (!user.owns(user.owner(schema))) {
      throw Authorizer.refusal("must be owner of schema " + schema.name());
    }
    if (!user.may("create", database)) {
      throw Rights.denied("database", database.name());
    }
  }

  private void requireMayCreate(Relation relation, CatalogSnapshot after) {
    requireOwner(relation);
    requireOnSchema("usage", relation, after);
    requireOnSchema("create", relation, after);
    if (relation instanceof RoutineDescriptor routine
        && !user.mayUseLanguage(
            routine.body().language(), after.database(routine.databaseId()).orElseThrow())) {
      throw Rights.denied("language", routine.body().language());
    }
    if (!(relation instanceof TableDescriptor table)) {
      return;
    }
    for (ForeignKey key : table.foreignKeys()) {
      TableDescriptor parent = user.catalog().table(key.referencedTableId()).orElse(null);
      if (parent != null) {
        requireOnSchema("usage", parent, after);
        if (!Each.all(
            key.referencedColumnIds(), id -> user.mayOnColumn("references", parent, id))) {
          throw Rights.denied(parent.kindName(), parent.name())
              .withHint(
                  "A foreign key needs REFERENCES. Leave it out WITH skip_missing_foreign_keys.");
        }
      }
    }
    // A trigger calls its function without a check, since CREATE TRIGGER has made it.
    for (Trigger trigger : table.triggers().list()) {
      RoutineDescriptor function = after.routine(trigger.action().functionId()).orElse(null);
      if (function != null && !user.may("execute", function)) {
        throw Rights.denied("function", function.name());
      }
    }
    for (ColumnDescriptor column : table.visibleColumns()) {
      if (after.relation(column.type().catalogOid()).orElse(null) instanceof TypeDescriptor type
          && !user.mayUse(type)) {
        throw Rights.denied("type", type.name());
      }
    }
  }

  private void requireMayRefill(TableDescriptor table, CatalogSnapshot after) {
    requireOwner(table);
    requireOnSchema("usage", table, after);
    if (!user.may("insert", table)) {
      throw Rights.denied(table.kindName(), table.name());
    }
    if (Each.any(PartitionTree.lineage(after, table), user::isSubjectToPolicies)) {
      throw Authorizer.refusal(
              "cannot put rows back into table \""
                  + table.name()
                  + "\", whose policies apply to its owner")
          .withHint(TableRestore.BESIDE);
    }
  }

  private void requireOnSchema(String privilege, Relation relation, CatalogSnapshot after) {
    SchemaDescriptor schema = after.schema(relation.schemaId()).orElseThrow();
    if (!user.may(privilege, schema)) {
      throw Rights.denied("schema", schema.name());
    }
  }
}
