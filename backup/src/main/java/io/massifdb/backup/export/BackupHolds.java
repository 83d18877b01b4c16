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
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The holds on history of backups. A job holds what it exports. A finished backup holds the history
 * after its end for the next incremental one, in place of the earlier backups of its series.
 */
public final class BackupHolds {
  /** How the name of a schedule's hold begins. */
  public static final String OF_SCHEDULE = "schedule ";

  private static final String AFTER_BACKUP = "after backup ";

  /** So that a job that was paused and forgotten does not fill the disks. */
  private static final Duration JOB_HOLD = Duration.ofDays(2);

  private static final Duration LAST_STEPS = Duration.ofHours(1);
  private static final SqlState TOO_OLD = new SqlState("72000");

  private final Holds holds;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;

  public BackupHolds(BackupServices services) {
    this.holds = services.history().holds();
    this.transactions = services.transactions();
    this.catalog = services.catalog();
  }

  void take(BackupSpec spec) {
    Timestamp from = spec.parent() == null ? spec.end() : spec.start();
    create(jobHold(spec), jobHold(spec), spec.scope(), from, until(JOB_HOLD));
  }

  /** Nothing releases the hold of a job that fails after its point of no return. */
  void shorten(BackupSpec spec) {
    try {
      var _ = holds.advance(jobHold(spec), jobHold(spec), Timestamp.ZERO, until(LAST_STEPS));
    } catch (HoldLostException _) {
      // The export is complete.
    }
  }

  void release(BackupSpec spec) {
    holds.release(jobHold(spec), jobHold(spec));
  }

  /** After the backup is published. May be repeated. */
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

  /** For a schedule, which holds the history after its backup by itself. */
  public static void releaseAfter(Holds holds, String backup) {
    holds.find(afterHold(backup)).ifPresent(hold -> holds.release(hold.name(), hold.owner()));
  }

  private static String afterHold(String backup) {
    return AFTER_BACKUP + backup;
  }

  /** Whether the hold only serves a backup that has not begun, which can be a full one instead. */
  public static boolean awaitsNextBackup(Hold hold) {
    return hold.name().startsWith(AFTER_BACKUP) || hold.name().startsWith(OF_SCHEDULE);
  }

  /** Says what to do if the failure is that history is gone. */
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
    try {
      holds.create(new Hold(name, owner, spans(scope), at, bound));
    } catch (RuntimeException e) {
      CatalogSnapshot now = catalog.latest();
      if (!isTooOld(e) || !scope.hasPartitionedTable(now)) {
        throw e;
      }
      // The lost history may be that of an unrelated table, which must not stop this backup.
      holds.create(new Hold(name, owner, tableSpans(scope), at, bound));
    }
  }

  /// A database may get tables, and a partitioned table partitions, anywhere in the key space.
  public List<KeySpan> spans(BackupScope scope) {
    return scope.kind() != BackupScope.Kind.TABLES || scope.hasPartitionedTable(catalog.latest())
        ? List.of(Holds.EVERYTHING)
        : tableSpans(scope);
  }

  private static List<KeySpan> tableSpans(BackupScope scope) {
    return Each.map(scope.ids(), id -> KeySpan.prefix(new Key(KeyCodec.tablePrefix(id))));
  }
}
