package io.massifdb.backup.restore;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.Coverage;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Leftovers;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.restore.catalog.RestoreDetails;
import io.massifdb.backup.restore.catalog.RestoreTask;
import io.massifdb.backup.restore.catalog.RestoreTasks;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs a RESTORE job. It checks every file, splits ranges, ingests the pieces, sets sequences and
/// statistics, publishes in one transaction, and finally applies cluster settings.
///
/// Until the commit the rows are stored under ids that no catalog has, so they are invisible and
/// every step can be repeated. Each check and each piece is checkpointed.
public final class RestoreRunner implements JobRunner {
  private final BackupServices services;
  private final RestoreServices restore;
  private final Destinations destinations;
  private final Scheduler scheduler;
  private final NodeId self;
  private final RestoreWorker worker;

  /// Also makes this node accept tasks from restores that run on other nodes.
  public RestoreRunner(
      BackupServices services, RestoreServices restore, Scheduler scheduler, NodeId self) {
    this.services = services;
    this.destinations = services.backups().destinations();
    this.restore = restore;
    this.scheduler = scheduler;
    this.self = self;
    this.worker = new RestoreWorker(services, destinations, restore);
    worker.serve(services.backends().questions());
  }

  @Override
  public byte[] run(JobRun run) {
    byte[] stored = run.details();
    if (RestoreCodec.leftovers(stored).attended()) {
      return takeOverAttended(run);
    }
    RestoreDetails details = RestoreCodec.details(stored);
    if (run.isCommitted()) {
      services.catalog().settle(Set.of(), run::check);
    } else {
      restore(
          run, details, run::check, publishing -> publishing.run(run, (_, calls) -> calls.run()));
    }
    if (details.request().isOfCluster()) {
      settings(chain(details)).forEach(services.storedSettings()::set);
    }
    return new byte[0];
  }

  /// The client has seen its statement fail, and may run it again. So the job must not publish
  /// anything later.
  private byte[] takeOverAttended(JobRun run) {
    if (!run.isCommitted()) {
      throw new SqlException(SqlState.QUERY_CANCELED, "the job's statement has ended");
    }
    services.catalog().settle(Set.of(), run::check);
    HistorySource.release(services, run.id());
    return new byte[0];
  }

  BackupServices services() {
    return services;
  }

  RestoreServices restoreServices() {
    return restore;
  }

  RestoredSequences sequences(CatalogSnapshot restored, Runnable cancelled) {
    return new RestoredSequences(services, restore.sequences(), restored, cancelled);
  }

  RestoreWorker worker() {
    return worker;
  }

  private BackupChain chain(RestoreDetails details) {
    return new BackupCollection(destinations.open(details.source().uri()))
        .load(details.chain(), details.backup(), details.source().seal());
  }

  static List<DataFile> files(BackupChain chain) {
    return chain.manifests().stream().flatMap(it -> it.files().stream()).toList();
  }

  static SortedMap<String, String> settings(BackupChain chain) {
    return StoredSettings.decode(
        Each.filter(chain.last().systemEntries(), it -> it.key().startsWith(Keys.SETTINGS)));
  }

  /// Restores from a backup.
  void restore(
      JobRun run, RestoreDetails details, Runnable cancelled, Consumer<Publishing> publish) {
    BackupChain chain = chain(details);
    Selection selection =
        Selection.of(chain.catalogAt(details.source().moment()), details.request());
    // A node of an older release may have started the job without this check.
    new Coverage(chain).require(selection.owners(), selection.source());
    IdMap ids = details.ids();
    RestoreTasks tasks = RestoreTasks.of(run.id(), details, selection, files(chain));
    RestoreProgress progress = new RestoreProgress(run, tasks);
    dispatch(progress.checks(), cancelled);
    for (RestoreTask task : progress.loads().open().values()) {
      cancelled.run();
      splitPoint(task).ifPresent(this::split);
    }
    dispatch(progress.loads(), cancelled);
    if (Each.any(tasks.loads(), it -> splitPoint(it).isPresent())) {
      removeSplitPoints(ids);
    }

    Publishing publishing = new Publishing(services, selection, ids);
    CatalogSnapshot restored = publishing.check(services.catalog().loadNewest()).catalog();
    RestoredSequences sequences = sequences(restored, cancelled);
    sequences.set(selection, ids, chain.manifests(), details.source().moment());
    // The statement has given the warnings.
    var _ =
        new LiveSequences(selection, ids, List.of(), CatalogSnapshot.empty(), restored, sequences)
            .advance(null, _ -> true);
    List<Long> analyzed = analyze(selection, ids, restored, cancelled);
    publish.accept(publishing);
    restore.usage().analyzed(analyzed, /* automatically= */ true);
  }

  private void dispatch(RestoreProgress.Phase phase, Runnable cancelled) {
    new TaskDispatch(services, scheduler, worker, self, cancelled).run(phase.open(), phase::done);
  }

  private static Optional<Key> splitPoint(RestoreTask task) {
    return Optional.ofNullable(task.load()).map(RestoreTask.Load::splitPoint);
  }

  /// A tenant group is also cut off at its end. Its range is about to move, and the next group
  /// belongs to another database.
  private void split(Key key) {
    changeSplitPoints(() -> restore.ranges().splitAt(key));
    long group = GroupKeys.group(key);
    if (group != GroupKeys.NONE) {
      changeSplitPoints(() -> restore.ranges().splitAt(GroupKeys.span(group).end()));
    }
  }

  /// Removes the restore's split points. They were made as manual splits, so that the empty ranges
  /// were not merged again.
  private void removeSplitPoints(IdMap ids) {
    Key start = new Key(KeyCodec.tablePrefix(StorageId.ungrouped(ids.first())));
    Key end =
        new Key(KeyCodec.tablePrefix(StorageId.ungrouped(ids.first() + ids.renumbered().size())));
    changeSplitPoints(() -> restore.ranges().unsplitAll(new KeySpan(start, end)));
    for (long group : new TreeSet<>(ids.groups().values())) {
      if (group != GroupKeys.NONE) {
        // Within the group, a user may have split the tables that are not restored.
        KeySpan span = GroupKeys.span(group);
        for (Key edge : List.of(span.start(), span.end())) {
          changeSplitPoints(() -> restore.ranges().unsplitAll(KeySpan.of(edge)));
        }
      }
    }
  }

  /// A range refuses only while it is busy or unavailable, so the job tries again.
  private static void changeSplitPoints(Runnable change) {
    try {
      change.run();
    } catch (SqlException e) {
      throw new SqlException(SqlState.CANNOT_CONNECT_NOW, e.message());
    }
  }

  /// Stores the statistics late, since those of a table that no catalog has are soon removed.
  private List<Long> analyze(
      Selection selection, IdMap ids, CatalogSnapshot restored, Runnable cancelled) {
    SortedMap<Long, TableStatistics> sampled = new TreeMap<>();
    for (TableDescriptor old : selection.storedTables()) {
      cancelled.run();
      TableDescriptor table = restored.table(ids.id(old.id())).orElseThrow();
      TableStatistics statistics =
          restore.sampler().sample(restore.planner().indexedLayout(table, restored), cancelled);
      if (statistics.rows() > 0) {
        sampled.put(table.id(), statistics);
      }
    }
    sampled.forEach(restore.statistics()::put);
    return List.copyOf(sampled.keySet());
  }

  /// Does not read the backup, whose loss may be why the job failed.
  @Override
  public void cleanUp(JobRun run) {
    Leftovers leftovers = RestoreCodec.leftovers(run.details());
    if (leftovers.attended()) {
      HistorySource.release(services, run.id());
    }
    if (run.isCommitted()) {
      return; // the statement failed after its objects had become visible
    }
    IdMap ids = leftovers.ids();
    Function<Transaction, Boolean> drop =
        writer -> {
          run.fence(writer);
          leftovers.storageIds().forEach(id -> Publishing.drop(services, writer, id));
          return true;
        };
    var _ = services.transactions().write(drop);
    if (!ids.renumbered().isEmpty()) {
      removeSplitPoints(ids);
    }
    MetaEntries entries = services.catalog().entries();
    for (long id : leftovers.sequenceIds()) {
      Key key = CatalogKeys.sequence(id);
      byte[] position = entries.get(key);
      if (position != null) {
        var _ = entries.compareAndRemove(key, position);
      }
    }
  }
}
