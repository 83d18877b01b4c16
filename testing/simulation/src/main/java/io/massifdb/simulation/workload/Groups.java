package io.massifdb.simulation.workload;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.testkit.SeededRandom;

/// What the workloads share that put their tables into tenant groups in some runs.
final class Groups {
  /// Follows the partition key of a table.
  static final String CLAUSE = " WITH (tenant_group = 'first')";

  private Groups() {}

  /// Whether a run uses groups. The answer leaves the run's other draws as they are.
  static boolean areUsed(SeededRandom random) {
    return random.split("tenant groups").chance(0.4);
  }

  /// Moves a table's rows to other groups or to none. With so few choices they often come back to a
  /// group while their former keys there still wait for their removal.
  static void regroup(Actor actor, String table) {
    actor.attempt(
        "ALTER TABLE "
            + table
            + switch (actor.random().nextInt(4)) {
              case 0 -> " RESET (tenant_group)";
              case 1 -> " SET (tenant_group = 'second')";
              default -> " SET (tenant_group = 'first')";
            });
  }

  /// Has some node check that each partition of a set lies in its group. No query would show that a
  /// copy shares the ranges of its original.
  static void check(Actor actor) {
    actor.onAnyNode(node -> check(node.catalog().latest()));
  }

  private static void check(CatalogSnapshot catalog) {
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table && table.isPartition()) {
        long wanted = TenantGroups.wantedNumber(catalog::table, table);
        if (table.tenancy().groupNumber() != wanted) {
          throw new InvariantViolation(
              "partition %s of database %d is in group %d, and belongs in %d"
                  .formatted(
                      table.name(), table.databaseId(), table.tenancy().groupNumber(), wanted));
        }
      }
    }
  }
}
