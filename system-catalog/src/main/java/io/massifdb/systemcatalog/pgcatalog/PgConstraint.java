package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.ConstraintView.Check;
import io.massifdb.systemcatalog.database.ConstraintView.KeyConstraint;
import io.massifdb.systemcatalog.database.ConstraintView.Reference;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;

/// `pg_catalog.pg_constraint`: primary keys, UNIQUE, CHECK and FOREIGN KEY constraints of tables,
/// and the CHECKs of domains.
public final class PgConstraint extends CatalogTable {
  static final long OID = 2606;

  public PgConstraint() {
    super(
        "pg_constraint",
        1.5,
        SystemKey.oid("oid"),
        SystemKey.parent("conrelid"),
        SystemKey.parent("contypid"),
        SystemKey.of("confrelid", ObjectLookup.REFERENCED),
        SystemKey.of("conindid", ObjectLookup.REFERENCED),
        SystemKey.parentName("conname"),
        SystemKey.schema("connamespace"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      PgTrigger.addConstraints(rows, table);
      for (ConstraintView constraint : ConstraintView.withInherited(table, database.catalog())) {
        add(rows, constraint, database);
      }
    }
    DomainConstraint.of(rows.wantedTypes(database), database)
        .forEach(constraint -> add(rows, constraint));
  }

  private static void add(RowSet rows, DomainConstraint constraint) {
    rows.add()
        .set("oid", constraint.oid())
        .set("conname", constraint.check().name())
        .set("connamespace", constraint.type().schemaId())
        .set("contype", "c")
        .set("convalidated", true)
        .set("contypid", constraint.type().id())
        .set("conislocal", true)
        .set("confupdtype", " ")
        .set("confdeltype", " ")
        .set("confmatchtype", " ")
        .set("conbin", NodeTrees.of(constraint.condition()));
  }

  private static void add(RowSet rows, ConstraintView constraint, DatabaseView database) {
    boolean inherited =
        PartitionTree.isInherited(database.catalog(), constraint.table(), constraint.name());
    RowSet.Row row =
        rows.add()
            .set("oid", constraint.oid())
            .set("conname", constraint.name())
            .set("connamespace", constraint.table().schemaId())
            .set("convalidated", isValidated(constraint))
            .set("condeferrable", constraint.timing().isDeferrable())
            .set("condeferred", constraint.timing() == ForeignKey.Timing.INITIALLY_DEFERRED)
            .set("conrelid", constraint.table().id())
            .set("conislocal", !inherited)
            .set("coninhcount", inherited ? 1 : 0)
            .set(
                "connoinherit",
                !(constraint instanceof Check
                    || inherited
                    || (constraint instanceof Reference && constraint.table().isPartitioned())))
            .set("confupdtype", " ")
            .set("confdeltype", " ")
            .set("confmatchtype", " ")
            .set("conkey", numbers(constraint.table(), constraint.columnIds()));
    switch (constraint) {
      case KeyConstraint key ->
          row.set("contype", key.key().isPrimary() ? "p" : key.key().index().excludes() ? "x" : "u")
              .set("conindid", key.key().index().oid())
              .set("conexclop", AccessMethods.exclusionOperators(key.key()))
              .set("conparentid", PartitionTree.parentIndex(key.table(), key.key().index()));
      case Check check -> row.set("contype", "c").set("conbin", NodeTrees.of(check.condition()));
      case Reference reference ->
          reference(
              row.set(
                  "conparentid",
                  reference.parentOid() != 0
                      ? reference.parentOid()
                      : original(constraint.table(), reference.foreignKey(), database.catalog())),
              reference.foreignKey(),
              database);
    }
  }

  /// Returns the oid of the parent's foreign key that `key` copies, or 0. A dump reattaches a
  /// partition that is being detached, and must omit those copies.
  private static long original(TableDescriptor table, ForeignKey key, CatalogSnapshot catalog) {
    return catalog.table(table.partitioning().leavesId()).stream()
        .flatMap(parent ->
            PartitionTree.foreignKeys(catalog, parent).stream()
                .filter(it -> PartitionTree.isCopy(table, key, parent, it)))
        .mapToLong(ForeignKey::oid)
        .findFirst()
        .orElse(0);
  }

  private static boolean isValidated(ConstraintView constraint) {
    return switch (constraint) {
      case KeyConstraint _ -> true;
      case Check check -> check.check().validated();
      case Reference reference -> reference.foreignKey().validated();
    };
  }

  private static void reference(RowSet.Row row, ForeignKey key, DatabaseView database) {
    row.set("contype", "f")
        .set("confrelid", key.referencedTableId())
        .set("conindid", referencedKey(key, database))
        .set("confupdtype", letter(key.onUpdate()))
        .set("confdeltype", letter(key.onDelete()))
        .set("confmatchtype", key.matchFull() ? "f" : "s")
        .set(
            "confkey",
            database
                .table(key.referencedTableId())
                .map(target -> numbers(target, key.referencedColumnIds()))
                .orElse(null));
  }

  /// The unique index that the foreign key refers to, 0 if it is gone.
  public static long referencedKey(ForeignKey key, DatabaseView database) {
    return database
        .table(key.referencedTableId())
        .flatMap(key::indexIn)
        .map(IndexDescriptor::oid)
        .orElse(0L);
  }

  private static String letter(ForeignKey.Action action) {
    return switch (action) {
      case NO_ACTION -> "a";
      case RESTRICT -> "r";
      case CASCADE -> "c";
      case SET_NULL -> "n";
      case SET_DEFAULT -> "d";
    };
  }

  private static ArrayValue numbers(TableDescriptor table, List<Integer> columnIds) {
    return ArrayValue.of(
        SqlType.INT2,
        columnIds.stream()
            .map(id -> table.column(id).hidden() ? 0L : (long) table.columnNumber(id))
            .toList());
  }
}
