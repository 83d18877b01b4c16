package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.CatalogHistory;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Reads the versions of all descriptors during the time that a backup covers.
final class CatalogHistoryReader {
  private static final Duration PAGE_BUDGET = Duration.ofSeconds(30);

  private CatalogHistoryReader() {}

  /// Waits until the backup's end has passed. The end is the last timestamp of a millisecond, which
  /// may not be over yet.
  static void awaitEnd(BackupServices services, BackupSpec spec, Runnable cancelled) {
    while (!services.transactions().now().isAfter(spec.end())) {
      cancelled.run();
      Pauses.pause(services.clock(), Backoff.constant("backup-end", Duration.ofMillis(1)), 1);
    }
  }

  static CatalogHistory read(BackupServices services, BackupSpec spec) {
    List<CatalogHistory.Revision> revisions = new ArrayList<>();
    Consumer<Change> add =
        change ->
            revisions.add(
                new CatalogHistory.Revision(
                    CatalogKeys.idOf(change.key()),
                    change.at(),
                    change.value() == null ? null : DescriptorCodec.decode(change.value())));
    ChangeReader changes = services.history().changes();
    changes.forEach(ChangeQuery.live(CatalogKeys.OBJECTS, spec.base()), PAGE_BUDGET, add);
    if (spec.coversInterval()) {
      changes.forEach(
          ChangeQuery.all(CatalogKeys.OBJECTS, spec.start(), spec.end()), PAGE_BUDGET, add);
    }
    return new CatalogHistory(revisions);
  }
}
