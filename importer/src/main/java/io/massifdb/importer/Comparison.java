package io.massifdb.importer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Compares the checksums of all replicated tables while the source is in use.
///
/// Both sides must be read at the same point of a table's history. So a SHARE lock holds the
/// table's writers until the target has applied their last change, and both sides take a snapshot.
/// The lock is released before any row is read.
final class Comparison {
  /// Longer than PostgreSQL's `deadlock_timeout`, after which autovacuum gives way.
  private static final Duration LOCK_WAIT_MAX = Duration.ofMillis(1500);

  private static final Duration APPLY_WAIT_MAX = Duration.ofSeconds(2);

  /// For so long further tables join a group, if nobody is writing them.
  private static final Duration GATHERING = Duration.ofMillis(50);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
  private static final String LOCK_NOT_AVAILABLE = "55P03";
  private static final String HELD_TOO_LONG = "25P03";
  private static final String SNAPSHOT = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; ";

  private final Servers servers;
  private final Replication replication;
  private final Output out;

  Comparison(Servers servers, Replication replication, Output out) {
    this.servers = servers;
    this.replication = replication;
    this.out = out;
  }

  /// Fails with the names of the tables that differ.
  void run() throws ImportException {
    List<Table> pending = new ArrayList<>(Table.logged(servers.source()));
    int tables = pending.size();
    out.line("Comparing the checksums of " + Output.count(tables, "table"));
    List<String> differences = new ArrayList<>();
    long rows;
    try (Server source = servers.source().another();
        Server target = servers.target().another()) {
      BothSides sides = new BothSides(source, target, out);
      while (!pending.isEmpty()) {
        // Both connect before any writer waits.
        source.run("ROLLBACK");
        target.run("ROLLBACK");
        replication.catchUp();
        List<Table> group = takeSnapshots(pending, source, target);
        if (group.isEmpty()) {
          out.line("  waiting for a moment without an open write of " + pending.getFirst().name());
          pending.add(pending.removeFirst());
          Stopwatch.pause(RETRY_PAUSE);
        }
        for (Table table : group) {
          BothSides.Pair<Checksum> sums = sides.checksums(table.name(), Checksum.query(table));
          if (!sums.original().equals(sums.copy())) {
            differences.add(sums.original().difference(table, sums.copy()));
          }
        }
        pending.removeAll(group);
      }
      rows = sides.rowsRead();
    }
    if (!differences.isEmpty()) {
      replication.verifyHealth();
      throw new ImportException(
          "the checksums differ: "
              + String.join("; ", differences)
              + ". Nothing but the import may write to the target; start again after --abandon");
    }
    out.line(
        "The checksums are equal: %s, %s"
            .formatted(Output.count(tables, "table"), Output.count(rows, "row")));
  }

  /// Returns the tables that the two new snapshots show at the same point, or none.
  private List<Table> takeSnapshots(List<Table> pending, Server source, Server target)
      throws ImportException {
    if (hasLongWriter(pending.getFirst())) {
      return List.of();
    }
    try (Server holder = servers.source().another()) {
      List<Table> group = lock(holder, pending);
      // A TRUNCATE would empty a table in older snapshots too.
      source.run(
          SNAPSHOT
              + group.stream()
                  .map(table -> "ONLY " + table.name())
                  .collect(Collectors.joining(", ", "LOCK ", " IN ACCESS SHARE MODE NOWAIT; "))
              + "SELECT 1");
      if (!replication.awaitApplied(APPLY_WAIT_MAX)) {
        return List.of();
      }
      // A transaction of the target draws its timestamp at its first read of a table.
      target.run(SNAPSHOT + ImportState.ANY_READ);
      // This fails if the locks have not lasted until now.
      holder.run("COMMIT");
      return group;
    } catch (ImportException e) {
      if (e.sqlState().equals(LOCK_NOT_AVAILABLE) || e.sqlState().equals(HELD_TOO_LONG)) {
        return List.of();
      }
      throw e;
    }
  }

  /// A lock that waits behind a long transaction would hold up all other writers in vain.
  private boolean hasLongWriter(Table table) throws ImportException {
    return servers
        .source()
        .holds(
            """
            EXISTS (SELECT FROM pg_locks l JOIN pg_stat_activity a USING (pid)
              WHERE l.relation = %s::regclass AND a.datname = current_database() AND l.granted
                AND l.mode NOT IN ('AccessShareLock', 'RowShareLock', 'ShareLock')
                AND a.xact_start < now() - interval '3 s'
                AND (a.usesysid IS NOT NULL OR a.query LIKE '%%to prevent wraparound%%'))\
            """
                .formatted(Sql.literal(table.name())));
  }

  /// Waits only for the first table, while it holds no other, and so cannot cause a deadlock.
  private static List<Table> lock(Server holder, List<Table> pending) throws ImportException {
    // The source releases the locks by itself if this program hangs.
    holder.run(
        "BEGIN; SET LOCAL lock_timeout = %d; SET LOCAL idle_in_transaction_session_timeout = %d; LOCK ONLY %s IN SHARE MODE"
            .formatted(
                LOCK_WAIT_MAX.toMillis(),
                APPLY_WAIT_MAX.plusSeconds(1).toMillis(),
                pending.getFirst().name()));
    List<Table> group = new ArrayList<>(List.of(pending.getFirst()));
    Stopwatch held = new Stopwatch();
    for (int i = 1; i < pending.size() && !held.isPast(GATHERING); i++) {
      try {
        holder.run(
            "SAVEPOINT s; LOCK ONLY %s IN SHARE MODE NOWAIT; RELEASE s"
                .formatted(pending.get(i).name()));
        group.add(pending.get(i));
      } catch (ImportException e) {
        if (!e.sqlState().equals(LOCK_NOT_AVAILABLE)) {
          throw e;
        }
        holder.run("ROLLBACK TO s; RELEASE s");
      }
    }
    return group;
  }
}
