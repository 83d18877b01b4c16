package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_trigger`: the triggers that users made. Foreign keys have none here.
public final class PgTrigger extends CatalogTable {
  static final long OID = 2620;

  public PgTrigger() {
    super(
        "pg_trigger",
        0.1,
        SystemKey.oid("oid"),
        SystemKey.parent("tgrelid"),
        SystemKey.name("tgname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      TableDescriptor parent = PartitionTree.parent(database.catalog(), table);
      table.triggers().list().forEach(trigger -> add(rows, table, trigger, parent));
    }
  }

  private static void add(
      RowSet rows, TableDescriptor table, Trigger trigger, @Nullable TableDescriptor parent) {
    Trigger.Constraint constraint = trigger.constraint();
    List<String> arguments = trigger.action().arguments();
    rows.add()
        .set("oid", trigger.oid())
        .set("tgrelid", table.id())
        .set(
            "tgparentid",
            parent == null
                ? 0
                : PartitionTree.original(parent, trigger).map(Trigger::oid).orElse(0L))
        .set("tgname", trigger.name())
        .set("tgfoid", trigger.action().functionOid())
        .set("tgtype", type(trigger))
        .set("tgenabled", trigger.mode().name().substring(0, 1))
        .set("tgconstrrelid", constraint == null ? 0 : constraint.referencedTableId())
        .set("tgconstraint", constraint == null ? 0 : trigger.oid())
        .set("tgdeferrable", trigger.timing().isDeferrable())
        .set("tginitdeferred", trigger.timing() == ForeignKey.Timing.INITIALLY_DEFERRED)
        .set("tgnargs", arguments.size())
        .set(
            "tgattr",
            RowSet.vector(
                SqlType.INT2, Each.map(trigger.columnIds(), id -> (long) table.columnNumber(id))))
        .setOnRead(
            "tgargs",
            session ->
                String.join("", Each.map(arguments, it -> session.shown(table, it) + '\0'))
                    .getBytes(StandardCharsets.UTF_8))
        .set(
            "tgqual",
            trigger.conditionSql() == null ? null : NodeTrees.of(Definition.of(table, trigger)))
        .set("tgoldtable", trigger.oldTable().isEmpty() ? null : trigger.oldTable())
        .set("tgnewtable", trigger.newTable().isEmpty() ? null : trigger.newTable());
  }

  private static int type(Trigger trigger) {
    int bits =
        switch (trigger.time()) {
          case AFTER -> 0;
          case BEFORE -> 2;
          case INSTEAD_OF -> 64;
        };
    for (Trigger.Event event : trigger.events()) {
      bits |=
          switch (event) {
            case INSERT -> 4;
            case DELETE -> 8;
            case UPDATE -> 16;
            case TRUNCATE -> 32;
          };
    }
    return trigger.forEachRow() ? bits | 1 : bits;
  }

  /// The rows of `pg_constraint` for the table's constraint triggers.
  static void addConstraints(RowSet rows, TableDescriptor table) {
    for (Trigger trigger : table.triggers().list()) {
      if (trigger.constraint() != null) {
        rows.add()
            .set("oid", trigger.oid())
            .set("conname", trigger.name())
            .set("connamespace", table.schemaId())
            .set("contype", "t")
            .set("condeferrable", trigger.timing().isDeferrable())
            .set("condeferred", trigger.timing() == ForeignKey.Timing.INITIALLY_DEFERRED)
            .set("convalidated", true)
            .set("conrelid", table.id())
            .set("conislocal", true)
            .set("connoinherit", true)
            .set("confupdtype", " ")
            .set("confdeltype", " ")
            .set("confmatchtype", " ");
      }
    }
  }
}
