package io.massifdb.sqlengine.ttl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobStoppedException;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.cluster.schedule.TtlCodec;
import io.massifdb.cluster.schedule.TtlPosition;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.admission.Pace;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.sqlengine.statement.ttl.ExpiredPage;
import io.massifdb.sqlengine.statement.ttl.ExpiredRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/// One pass of a job over a table and its partitions: it reads a page, deletes the page's expired
/// rows in small transactions, and continues behind it. It looks at the table again before each
/// transaction, so a change of the parameters takes effect at once. Confined to the job's thread.
/// [Sweeps] says when it goes through the table more than once.
///
/// Deleting an expired row is right on any node and at any time, so only checkpoints are fenced.
final class TtlPass implements AutoCloseable {
  private static final long CHECKPOINT_NANOS = 5_000_000_000L;

  /// A transaction that takes longer, as with large cascades, gets fewer rows the next time.
  private static final long SLOW_NANOS = 1_000_000_000L;

  private static final Duration LOOK = Duration.ofMillis(100);

  /// Lets the statement that has terminated the session drop or rename the database.
  private static final Duration AFTER_TERMINATION = Duration.ofSeconds(2);

  /// Locked rows get a second try after this pause, unless there are more than the maximum.
  private static final Duration BEFORE_SECOND_TRY = Duration.ofSeconds(1);

  private static final int SECOND_TRIES_MAX = 10_000;

  /// A full disk and an overloaded node, which fail any row.
  private static final Set<String> NODE_TROUBLE = Set.of(SqlState.DISK_FULL.code(), "53000");

  private final TtlServices services;
  private final TtlCounters counters;
  private final JobRun run;
  private final OwnerSession session;
  private final long cutoffMicros;
  private final Pace pace = Pace.begin();
  private final List<Key> lockedKeys = new ArrayList<>();
  private final Sweeps sweeps;
  private CatalogSnapshot catalog;
  private TtlPosition position;
  private JobProgress progress;
  private long checkpointNanos;
  private boolean isSecondTry;

  /// Halves after a failure and doubles after a success, which isolates the rows that fail.
  private int batchSize = Integer.MAX_VALUE;

  TtlPass(TtlServices services, TtlCounters counters, JobRun run) {
    this.services = services;
    this.counters = counters;
    this.run = run;
    this.session = new OwnerSession(services);
    this.cutoffMicros = services.nowMillis() * 1000;
    this.catalog = services.catalog().latest();
    List<byte[]> checkpoints = run.checkpoints();
    this.position =
        checkpoints.isEmpty() ? TtlPosition.START : TtlCodec.position(checkpoints.getLast());
    this.sweeps = new Sweeps(position);
    this.progress = run.job().progress();
    this.checkpointNanos = services.clock().monotonicNanos();
  }

  long deleted() {
    return progress.rows();
  }

  /// Returns the position at the end of the table, which counts the rows that are left.
  TtlPosition run() {
    sweep();
    while (sweeps.turn(position, table(), catalog)) {
      // The next sweep meets all rows that are left, and counts them anew.
      position = TtlPosition.START;
      sweep();
    }
    advance(1, 0);
    return position;
  }

  private void sweep() {
    List<Long> leaves =
        PartitionTree.leaves(catalog, table()).stream().map(TableDescriptor::id).sorted().toList();
    for (int i = 0; i < leaves.size(); i++) {
      long leafId = (sweeps.isBackward() ? leaves.reversed() : leaves).get(i);
      if (!sweeps.isFirst() || leafId >= position.leafId()) {
        int done = i;
        passLeaf(leafId, part -> advance(Math.min(0.99, (done + part) / leaves.size()), 0));
      }
    }
  }

  /// @param reached is told which part of the leaf is done, from 0 to 1
  private void passLeaf(long leafId, DoubleConsumer reached) {
    boolean continues = sweeps.isFirst() && leafId == position.leafId();
    position = position.at(leafId, continues ? position.lastKey() : sweeps.start(leafId));
    lockedKeys.clear();
    isSecondTry = false;
    TableStatistics known = services.statistics().table(leafId);
    double estimatedRows =
        known.equals(TableStatistics.UNKNOWN)
            ? Double.POSITIVE_INFINITY
            : Math.max(1, known.rows());
    long read = 0;
    Long firstMicros = null;
    do {
      ExpiredPage page = nextPage();
      if (page == null) {
        return;
      }
      position = position.at(leafId, page.lastKey());
      Key end = page.firstUnexpired();
      if (end != null) {
        sweeps.noteEnd(leafId, end);
      }
      read += page.read();
      Long micros = page.lastMicros();
      firstMicros = firstMicros == null ? micros : firstMicros;
      // Old rows need not be spread evenly up to now, and not all rows need to have expired.
      double byTime =
          micros == null || firstMicros == null
              ? 0
              : ((double) micros - firstMicros)
                  / Math.max(1.0, (double) cutoffMicros - firstMicros);
      double part = Math.max(byTime, read / estimatedRows);
      reached.accept(Math.clamp(part, 0, 0.99));
      if (page.lastKey() != null) {
        checkpointIfDue();
      }
    } while (position.lastKey() != null);
    if (!lockedKeys.isEmpty()) {
      rest(BEFORE_SECOND_TRY.toNanos());
      isSecondTry = true;
      List<Key> again = List.copyOf(lockedKeys);
      TtlPosition counted = position;
      position = position.withLocked(-again.size());
      position = deleteAll(again) ? position : counted;
    }
    reached.accept(1);
    position = position.at(leafId + 1, null);
    checkpointIfDue();
  }

  /// Reads a page and deletes its rows. Returns null if the leaf has left the table.
  private @Nullable ExpiredPage nextPage() {
    while (true) {
      TableDescriptor table = table();
      if (catalog
          .table(position.leafId())
          .filter(it -> PartitionTree.lineage(catalog, it).contains(table))
          .isEmpty()) {
        return null;
      }
      RowTtl ttl = requireNonNull(table.ttl());
      long began = services.clock().monotonicNanos();
      int limit = withinRate(ttl.selectBatchSize(), ttl.selectRateLimit());
      ExpiredPage page =
          session
              .run(
                  table,
                  catalog,
                  it ->
                      it.read(
                          target(table, position.leafId()),
                          position.lastKey(),
                          sweeps.isBackward(),
                          limit))
              .orElse(null);
      TtlPosition before = position;
      int lockedBefore = lockedKeys.size();
      if (page != null) {
        counters.addRead(page.read());
        pace.afterStep();
        if (deleteAll(page.keys())) {
          keepRate(page.read(), ttl.selectRateLimit(), began);
          return page;
        }
      }
      // The page is read again, so the rows that it has left must not count twice.
      position = before;
      lockedKeys.subList(lockedBefore, lockedKeys.size()).clear();
      rest(LOOK.toNanos());
    }
  }

  /// Deletes the rows, and then the parents that this has freed, leaf by leaf. Returns false if the
  /// table was locked or has changed before all rows were tried.
  private boolean deleteAll(List<Key> keys) {
    NavigableMap<Long, Set<Key>> parents = new TreeMap<>();
    boolean triedAll = deleteInBatches(position.leafId(), keys, parents);
    // A parent that stays is counted when a sweep meets it.
    TtlPosition counted = position;
    int locked = lockedKeys.size();
    while (triedAll && !parents.isEmpty()) {
      Map.Entry<Long, Set<Key>> next = parents.pollFirstEntry();
      triedAll = deleteInBatches(next.getKey(), List.copyOf(next.getValue()), parents);
    }
    position = counted;
    lockedKeys.subList(locked, lockedKeys.size()).clear();
    return triedAll;
  }

  /// @param parents receives the parents of deleted rows by their leaves, once a row has been found
  ///   to be referenced
  private boolean deleteInBatches(long leafId, List<Key> keys, Map<Long, Set<Key>> parents) {
    for (int from = 0; from < keys.size(); ) {
      TableDescriptor table = table();
      RowTtl ttl = requireNonNull(table.ttl());
      batchSize = Math.min(batchSize, withinRate(ttl.deleteBatchSize(), ttl.deleteRateLimit()));
      List<Key> batch = keys.subList(from, Math.min(keys.size(), from + batchSize));
      long began = services.clock().monotonicNanos();
      switch (session.run(
          table,
          catalog,
          it -> it.delete(target(table, leafId), batch, sweeps.hasMetReferencedRow()))) {
        case ExpiredRows.Outcome.Postponed _ -> {
          return false;
        }
        case ExpiredRows.Outcome.Subscribed _ -> throw cancel();
        case ExpiredRows.Outcome.Done done -> {
          boolean slow = services.clock().monotonicNanos() - began > SLOW_NANOS;
          batchSize = slow ? Math.max(1, batch.size() / 2) : batchSize * 2;
          from += batch.size();
          count(done, table);
          done.parents()
              .forEach((key, leaf) -> parents.computeIfAbsent(leaf, _ -> new TreeSet<>()).add(key));
        }
        case ExpiredRows.Outcome.Failed(SqlException error) -> {
          if (NODE_TROUBLE.contains(error.state().code())) {
            throw error;
          }
          batchSize = Math.max(1, batch.size() / 2);
          if (batch.size() == 1) {
            from++;
            leave(batch.getFirst(), error, table);
          }
        }
      }
      pace.afterStep();
      keepRate(batch.size(), ttl.deleteRateLimit(), began);
    }
    return true;
  }

  private void count(ExpiredRows.Outcome.Done done, TableDescriptor table) {
    counters.addDeleted(done.deleted());
    advance(0, done.deleted());
    sweeps.noteDeleted(done.deleted());
    done.locked().forEach(this::leaveLocked);
    for (Key key : done.kept()) {
      leave(
          key,
          new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "a policy or a trigger keeps it"),
          table);
    }
  }

  private static boolean isContention(SqlException error) {
    return Set.of("40001", "40P01", SqlState.LOCK_NOT_AVAILABLE.code())
        .contains(error.state().code());
  }

  /// An error that looks transient may come from a trigger, so it must not end the pass either. If
  /// the cluster is at fault, the next transaction fails before it reaches a row.
  private void leave(Key key, SqlException error, TableDescriptor table) {
    if (isContention(error) || (JobErrors.isTransient(error) && !isSecondTry)) {
      leaveLocked(key);
    } else {
      if (error.state().equals(SqlState.FOREIGN_KEY_VIOLATION)
          || error.state().equals(SqlState.RESTRICT_VIOLATION)) {
        sweeps.noteReferencedRow();
      }
      String row = session.run(table, catalog, it -> it.describe(key));
      position = position.withFailed(new SqlException(error.state(), row + ": " + error.message()));
    }
  }

  private void leaveLocked(Key key) {
    position = position.withLocked(1);
    if (lockedKeys.size() < SECOND_TRIES_MAX) {
      lockedKeys.add(key);
    }
  }

  private ExpiredRows.Target target(TableDescriptor table, long leafId) {
    return new ExpiredRows.Target(
        table.id(), leafId, Names.qualified(table, catalog), cutoffMicros);
  }

  /// Returns the table as it is now, or ends the job if it must no longer delete there.
  private TableDescriptor table() {
    run.check();
    if (session.isTerminated()) {
      throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the job's session was terminated");
    }
    catalog = services.catalog().latest();
    TableDescriptor table = catalog.table(run.job().target().tableId()).orElse(null);
    RowTtl ttl = table == null ? null : table.ttl();
    if (table == null
        || ttl == null
        || ttl.isPaused()
        || !services.settings().get(TtlSettings.ENABLED)) {
      throw cancel();
    }
    return table;
  }

  private JobStoppedException cancel() {
    services.jobs().cancel(run.id());
    return new JobStoppedException(run.id());
  }

  private static int withinRate(int rows, int rate) {
    return rate == 0 ? rows : Math.min(rows, rate);
  }

  private void keepRate(int rows, int rate, long beganNanos) {
    if (rate > 0) {
      rest(beganNanos + rows * 1_000_000_000L / rate - services.clock().monotonicNanos());
    }
  }

  /// No rest takes much over a second, so the job need not look whether it should stop.
  private void rest(long nanos) {
    if (nanos > 0) {
      var _ = Pauses.await(services.clock(), new CompletableFuture<>(), Duration.ofNanos(nanos));
    }
  }

  private void advance(double fraction, long rows) {
    progress = progress.plus(new JobProgress(fraction, rows, 0));
    run.report(progress);
  }

  private void checkpointIfDue() {
    if (services.clock().monotonicNanos() - checkpointNanos >= CHECKPOINT_NANOS) {
      // A position has no direction, so a job that is interrupted in a later sweep begins again.
      run.checkpoint(
          TtlCodec.encode(sweeps.isFirst() ? position : TtlPosition.START), _ -> progress);
      checkpointNanos = services.clock().monotonicNanos();
    }
  }

  @Override
  public void close() {
    boolean terminated = session.isTerminated();
    session.close();
    if (terminated) {
      rest(AFTER_TERMINATION.toNanos());
    }
  }
}
