package io.massifdb.backup.schedule;

import io.massifdb.backup.archive.DataFiles;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.backup.restore.catalog.RestoreCodec;
import io.massifdb.backup.schedule.ScheduleStore.Folders;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes a schedule's backups that are no longer needed. A chain is deleted only if a newer chain
/// of the same schedule began before the retention period and is verified to be intact, so the
/// newest chain is never deleted. The schedule forgets a folder last, so an interrupted deletion is
/// finished later. A chain that a restore reads waits for a later run.
final class Retention {
  private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

  private final Schedule schedule;
  private final ScheduleStore store;
  private final Jobs jobs;
  private final Destination destination;
  private final BackupCollection collection;

  Retention(Schedule schedule, ScheduleStore store, Jobs jobs, Destination destination) {
    this.schedule = schedule;
    this.store = store;
    this.jobs = jobs;
    this.destination = destination;
    this.collection = new BackupCollection(destination);
  }

  void apply(long nowMillis) {
    store.folders(schedule.id(), Folders.LEFTOVERS).forEach(this::sweep);
    Duration period = schedule.timing().retention();
    if (period != null) {
      deleteChainsBefore(nowMillis - period.toMillis());
    }
  }

  private void sweep(String folder) {
    String chain = folder.substring(0, folder.indexOf('/'));
    String backup = folder.substring(chain.length() + 1);
    boolean full = backup.equals(chain);
    // A job can fail after it has published its backup, which others may then have continued.
    if (!collection.backups(chain).contains(backup)) {
      destination.deleteFolder(full ? chain : folder);
    } else if (full && schedule.timing().retention() != null) {
      var _ =
          store.update(
              schedule.id(),
              (transaction, state) -> {
                Folders.CHAINS.add(transaction, schedule.id(), chain);
                return state;
              });
    }
    store.forget(schedule.id(), Folders.LEFTOVERS, folder);
  }

  private void deleteChainsBefore(long horizon) {
    List<String> old =
        store.folders(schedule.id(), Folders.CHAINS).stream()
            .filter(chain -> BackupNames.end(chain).millis() <= horizon)
            .toList();
    int kept = old.size() - 1;
    while (kept > 0 && !isInPlace(old.get(kept))) {
      kept--;
    }
    for (String chain : old.subList(0, Math.max(kept, 0))) {
      // A user may have added a newer backup to the chain manually.
      if (collection.backups(chain).stream()
              .allMatch(backup -> BackupNames.end(backup).millis() <= horizon)
          && !isBeingRestored(chain)) {
        collection.deleteChain(chain);
        store.forget(schedule.id(), Folders.CHAINS, chain);
        LOG.info("deleted old backups: schedule={}, chain={}", schedule.id(), chain);
      }
    }
  }

  /// Only the names are compared, because a restore may spell the collection's URI differently.
  private boolean isBeingRestored(String chain) {
    return Each.any(
        jobs.unfinishedDetails(JobKind.RESTORE), it -> RestoreCodec.chain(it).equals(chain));
  }

  /// Whether the chain's full backup has its manifest, and its data files at their sizes.
  private boolean isInPlace(String chain) {
    try {
      var _ = collection.resolve(chain);
      Manifest full =
          collection.manifest(chain, chain, collection.seal(chain, schedule.task().passphrase()));
      DataFiles.requireAll(destination, full.folder(), full.files());
      return true;
    } catch (ArchiveException e) {
      if (e.kind() != ArchiveException.Kind.MISSING && e.kind() != ArchiveException.Kind.DAMAGED) {
        throw e;
      }
      LOG.warn("a backup is damaged, so older ones are kept: schedule={}", schedule.id(), e);
      return false;
    }
  }
}
