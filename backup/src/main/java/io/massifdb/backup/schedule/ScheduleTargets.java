package io.massifdb.backup.schedule;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.util.ArrayList;
import java.util.List;

/// Computes the objects that each run of a schedule backs up.
final class ScheduleTargets {
  private ScheduleTargets() {}

  /// @throws SqlException 42704 if an object that the user named is gone. Backups without it would
  ///   succeed, and retention would delete those that have its data.
  static BackupScope current(Schedule schedule, CatalogSnapshot catalog) {
    BackupScope stored = schedule.task().scope();
    List<Long> left =
        Each.filter(
            stored.ids(),
            id -> catalog.database(id).isPresent() || catalog.relation(id).isPresent());
    if (left.size() < stored.ids().size() && !hasNamedTables(schedule, left, catalog)) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "a database or table of the schedule was dropped: create the schedule again");
    }
    return new BackupScope(stored.kind(), left);
  }

  /// Whether every table that the statement names is still there. A schedule of format 6 stores
  /// partitions like named tables, so only its statement tells them apart. Each name must match a
  /// different remaining table.
  private static boolean hasNamedTables(
      Schedule schedule, List<Long> left, CatalogSnapshot catalog) {
    List<String> names = new ArrayList<>();
    left.forEach(id -> catalog.relation(id).ifPresent(it -> names.add(it.name())));
    return SqlParser.parseOne(schedule.command()).statement() instanceof JobStatement.Backup backup
        && Each.all(backup.targets().names(), name -> names.remove(name.names.getLast()));
  }
}
