package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.ConstraintView.Check;
import io.massifdb.systemcatalog.database.ConstraintView.KeyConstraint;
import io.massifdb.systemcatalog.database.ConstraintView.Reference;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;

/// `pg_catalog.pg_constraint`: the constraints of tables and domains.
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
        .forEach(it ->
            add(rows, it.oid(), it.type(), it.check().name())
                .set("contype", "c")
                .set("convalidated", it.isValidated())
                .set("conbin", NodeTrees.of(it.condition())));
    DomainNotNull.of(rows.wantedTypes(database), database)
        .forEach(it -> add(rows, it.oid(), it.type(), it.name()).set("contype", "n"));
  }

  private static RowSet.Row add(RowSet rows, long oid, TypeDescriptor domain, String name) {
    return rows.add()
        .set("oid", oid)
        .set("conname", name)
        .set("connamespace", domain.schemaId())
        .set("conenforced", true)
        .set("convalidated", true)
        .set("contypid", domain.id())
        .set("conislocal", true)
        .set("confupdtype", " ")
        .set("confdeltype", " ")
        .set("confmatchtype", " ");
  }

  private static void inherited(RowSet.Row row, List<TableDescriptor> sources, boolean undeclared) {
    row.set("conislocal", sources.isEmpty() || !undeclared).set("coninhcount", sources.size());
  }

  private static void add(RowSet rows, ConstraintView constraint, DatabaseView database) {
    boolean inherited =
        constraint instanceof ConstraintView.NotNull notNull
            ? PartitionTree.inheritsNotNull(database.catalog(), notNull.table(), notNull.column())
            : PartitionTree.isInherited(database.catalog(), constraint.table(), constraint.name());
    RowSet.Row row =
        rows.add()
            .set("oid", constraint.oid())
            .set("conname", constraint.name())
            .set("connamespace", constraint.table().schemaId())
            .set("contype", type(constraint, database.postgresVersion()))
            .set("conenforced", constraint.isEnforced())
            .set("convalidated", constraint.isValidated())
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
    TableDescriptor table = constraint.table();
    if (table.inheritance().hasParents() && constraint instanceof ConstraintView.NotNull notNull) {
      String column = notNull.column().name();
      inherited(
          row,
          InheritanceTree.notNullSources(database.catalog(), table, column),
          table.inheritance().notNulls().contains(column));
    } else if (table.inheritance().hasParents() && constraint instanceof Check) {
      inherited(
          row,
          InheritanceTree.checkSources(database.catalog(), table, constraint.name()),
          table.inheritance().checks().contains(constraint.name()));
    }
    switch (constraint) {
      case KeyConstraint key ->
          row.set("conperiod", key.key().index().isTemporalKey())
              .set("conindid", key.key().index().oid())
              .set("conexclop", AccessMethods.exclusionOperators(key.key()))
              .set("conparentid", PartitionTree.parentIndex(key.table(), key.key().index()));
      case ConstraintView.NotNull notNull -> row.set("connoinherit", notNull.noInherit());
      case Check check ->
          row.set("conbin", NodeTrees.of(check.condition()))
              .set("connoinherit", check.check().noInherit());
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

  /// `pg_dump` 15 rebuilds a key from its columns, and knows no NOT NULL constraints. It copies the
  /// definitions of exclusion constraints and checks, so version 15 lists the newer kinds as those.
  private static String type(ConstraintView constraint, PostgresVersion version) {
    boolean knowsNewer = version.listsLaterConstraints();
    return switch (constraint) {
      case KeyConstraint(var key)
          when key.index().excludes() && !(knowsNewer && key.index().isTemporalKey()) ->
          "x";
      case KeyConstraint(var key) -> key.isPrimary() ? "p" : "u";
      case ConstraintView.NotNull _ -> knowsNewer ? "n" : "c";
      case Check _ -> "c";
      case Reference _ -> "f";
    };
  }

  private static void reference(RowSet.Row row, ForeignKey key, DatabaseView database) {
    row.set("conperiod", key.period())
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
