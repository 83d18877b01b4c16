package io.massifdb.importer;

import java.util.List;
import java.util.function.Consumer;

/// Puts the imported partitioned tables into a set of tenant groups, which PostgreSQL's schema
/// cannot ask for. It runs while they are still empty, so that no row moves.
record TenantGrouping(String name) {
  private static final String DOES_NOT_FIT = "42P17";

  /// The first table decides which others fit, so the commonest key comes first. A key of dates or
  /// times names no tenant, and comes last.
  private static final String ROOTS =
      """
      SELECT name, key FROM (
        SELECT c.oid::regclass::text AS name, pg_get_partkeydef(c.oid) AS key,
          coalesce(typcategory = 'D', false) AS by_time
        FROM pg_class c JOIN pg_partitioned_table ON partrelid = c.oid
          LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum = partattrs[0]
          LEFT JOIN pg_type t ON t.oid = atttypid
        WHERE NOT relispartition AND relpersistence <> 't') roots
      ORDER BY by_time, count(*) OVER (PARTITION BY key) DESC, key, name\
      """;

  /// Must run in a transaction.
  ///
  /// @param warn gets the tables that stay out
  void apply(Server target, Consumer<String> warn) throws ImportException {
    List<List<String>> roots = target.rows(ROOTS);
    if (roots.isEmpty()) {
      throw new ImportException("--tenant-group needs a partitioned table, and there is none");
    }
    for (List<String> root : roots) {
      target.run("SAVEPOINT tenants");
      try {
        target.run(
            "ALTER TABLE %s SET (tenant_group = %s); RELEASE tenants"
                .formatted(root.getFirst(), Sql.literal(name)));
      } catch (ImportException e) {
        if (!e.sqlState().equals(DOES_NOT_FIT)) {
          throw e.during("--tenant-group");
        }
        target.run("ROLLBACK TO tenants; RELEASE tenants");
        warn.accept(
            "table %s stays out of the tenant groups: it is partitioned by %s, and they follow %s"
                .formatted(root.getFirst(), root.getLast(), roots.getFirst().getLast()));
      }
    }
    // A cluster that has no tenant groups yet accepts the parameter with a warning.
    if (!isApplied(target)) {
      throw new ImportException(
          "the target keeps no tenant groups; upgrade it and finalize the upgrade, or leave out"
              + " --tenant-group");
    }
  }

  boolean isApplied(Server target) throws ImportException {
    return target.holds(
        "EXISTS (SELECT FROM pg_class WHERE relkind = 'p' AND %s = ANY (reloptions))"
            .formatted(Sql.literal("tenant_group=" + name)));
  }
}
