package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.HoldLostException;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Manages the holds that protect a backup's history from garbage collection. A job holds the
/// history that it exports. A finished backup holds the history after its end for the next
/// incremental backup, replacing the holds of earlier backups in its series.
public final class BackupHolds {
  public static final String OF_SCHEDULE = "schedule ";

  private static final String AFTER_BACKUP = "after backup ";

  /// Bounds a job's hold, so that a paused and forgotten job does not fill the disks.
  private static final Duration JOB_HOLD = Duration.ofDays(2);

  private static final Duration LAST_STEPS = Duration.ofHours(1);
  private static final SqlState TOO_OLD = new SqlState("72000");

  private final Holds holds;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final History history;

  public BackupHolds(BackupServices services) {
    this.holds = services.history().holds();
    this.transactions = services.transactions();
    this.catalog = services.catalog();
    this.history = services.history();
  }

  void take(BackupSpec spec) {
    Timestamp from = spec.parent() == null ? spec.end() : spec.start();
    create(jobHold(spec), jobHold(spec), spec.scope(), from, until(JOB_HOLD));
  }

  /// Shortens the job's hold, because nothing releases it if the job fails after its point of no
  /// return.
  void shorten(BackupSpec spec) {
    try {
      var _ = holds.advance(jobHold(spec), jobHold(spec), Timestamp.ZERO, until(LAST_STEPS));
    } catch (HoldLostException _) {
      // The export is complete, so the hold is no longer needed.
    }
  }

  void release(BackupSpec spec) {
    holds.release(jobHold(spec), jobHold(spec));
  }

  /// Replaces the job's hold with one for the next incremental backup. Called after publishing;
  /// idempotent.
  void handOver(BackupSpec spec) {
    if (spec.historyKept().isPositive()) {
      String name = afterHold(spec.name());
      try {
        create(name, spec.series(), spec.scope(), spec.end(), until(spec.historyKept()));
      } catch (RuntimeException e) {
        // The backup is good even if the job's own hold was lost, and the history with it.
        if (!isTooOld(e)) {
          throw e;
        }
      }
    }
    for (Hold hold : holds.all()) {
      if (hold.owner().equals(spec.series()) && hold.at().isBefore(spec.end())) {
        holds.release(hold.name(), hold.owner());
      }
    }
    release(spec);
  }

  /// Releases the hold that follows a backup. A schedule calls this because it has its own hold.
  public static void releaseAfter(Holds holds, String backup) {
    holds.find(afterHold(backup)).ifPresent(hold -> holds.release(hold.name(), hold.owner()));
  }

  private static String afterHold(String backup) {
    return AFTER_BACKUP + backup;
  }

  /// Whether the hold only serves a future incremental backup, which could be a full one instead.
  public static boolean awaitsNextBackup(Hold hold) {
    return hold.name().startsWith(AFTER_BACKUP) || hold.name().startsWith(OF_SCHEDULE);
  }

  /// If the failure is that history was garbage collected, returns an error that says what to do.
  static RuntimeException explained(RuntimeException failure, BackupSpec spec) {
    if (!isTooOld(failure)) {
      return failure;
    }
    boolean full = spec.parent() == null;
    Instant needed = Instant.ofEpochMilli((full ? spec.end() : spec.start()).millis());
    return new SqlException(
        TOO_OLD,
        "the backup needs the history since " + needed + ", which is no longer kept",
        null,
        full
            ? "Make a backup of a later moment."
            : "Make a full backup. The cluster setting backup.history_retention says how long an"
                + " incremental one stays possible.");
  }

  public static boolean isTooOld(RuntimeException failure) {
    return failure instanceof HoldLostException || JobErrors.toSql(failure).state().equals(TOO_OLD);
  }

  private static String jobHold(BackupSpec spec) {
    return "backup " + spec.name();
  }

  private HoldBound until(Duration length) {
    return HoldBound.until(Timestamp.ofMillis(transactions.now().millis() + length.toMillis()));
  }

  /// Holds the history of the scope's objects, and of the tables that may join them.
  public void create(String name, String owner, BackupScope scope, Timestamp at, HoldBound bound) {
    List<KeySpan> spans = spans(scope, at);
    try {
      holds.create(new Hold(name, owner, spans, at, bound));
    } catch (RuntimeException e) {
      if (!isTooOld(e) || scope.kind() != BackupScope.Kind.TABLES) {
        throw e;
      }
      // The lost history may be that of an unrelated table, which must not stop this backup.
      List<KeySpan> own = ownSpans(scope, at);
      if (own.equals(spans)) {
        throw e;
      }
      holds.create(new Hold(name, owner, own, at, bound));
    }
  }

  /// A database can gain tables, and a partitioned table can gain partitions, anywhere in the key
  /// space. Any table can move into any tenant group, also into one that does not exist yet.
  public List<KeySpan> spans(BackupScope scope, Timestamp at) {
    CatalogSnapshot now = catalog.latest();
    if (scope.kind() != BackupScope.Kind.TABLES || scope.hasPartitionedTable(now)) {
      return List.of(Holds.EVERYTHING);
    }
    List<KeySpan> spans = new ArrayList<>(ownSpans(scope, at));
    if (mayJoinGroups(scope, now)) {
      spans.add(GroupKeys.ALL);
    }
    return Collections.unmodifiableList(spans);
  }

  private static boolean mayJoinGroups(BackupScope scope, CatalogSnapshot catalog) {
    return Each.any(scope.ids(), id -> catalog.table(id).filter(it -> !it.isView()).isPresent());
  }

  /// Returns where the tables were at a time, where they are, and where they would be in no group.
  private List<KeySpan> ownSpans(BackupScope scope, Timestamp at) {
    Set<StorageId> places = new TreeSet<>(Each.map(scope.ids(), StorageId::ungrouped));
    for (CatalogSnapshot version : List.of(history.catalogAt(at), catalog.latest())) {
      scope.ids().forEach(id -> version.table(id).ifPresent(it -> places.add(it.storageId())));
    }
    return Each.map(places, StorageId::span);
  }
}
