package io.massifdb.backup.export;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.backup.archive.DataFiles;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupContents;
import io.massifdb.backup.manifest.BackupJobCodec;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.CatalogHistory;
import io.massifdb.backup.manifest.ExportPart;
import io.massifdb.backup.manifest.Exported;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.backup.manifest.ObjectSize;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a backup: holds the history that it needs, reads the catalog's history, has the nodes
/// export what no checkpoint covers, and publishes the manifest.
final class BackupJob implements JobRunner {
  private static final Logger LOG = LoggerFactory.getLogger(BackupJob.class);

  private final BackupServices services;
  private final Backups backups;
  private final ExportCalls calls;
  private final BackupHolds holds;

  BackupJob(BackupServices services, Backups backups, ExportCalls calls) {
    this.services = services;
    this.backups = backups;
    this.calls = calls;
    this.holds = new BackupHolds(services);
  }

  @Override
  public byte[] run(JobRun run) {
    BackupSpec spec = BackupJobCodec.decodeSpec(run.details());
    Destination destination = backups.open(spec.uri());
    BackupCollection collection = new BackupCollection(destination);
    if (!run.isCommitted() || !collection.backups(spec.chain()).contains(spec.name())) {
      Manifest manifest;
      try {
        manifest = export(run, spec, destination);
      } catch (RuntimeException e) {
        throw BackupHolds.explained(e, spec);
      }
      // From here on, incremental backups may build on this one, so nothing may delete it.
      run.markCommitted();
      holds.shorten(spec);
      collection.publish(manifest, spec.seal(), backups.random());
      removeStrayFiles(collection, manifest);
    }
    holds.handOver(spec);
    return new byte[0];
  }

  private Manifest export(JobRun run, BackupSpec spec, Destination destination) {
    CatalogHistoryReader.awaitEnd(services, spec, run::check);
    holds.take(spec);
    CatalogHistory catalog =
        BackupContents.catalog(CatalogHistoryReader.read(services, spec), spec.scope());
    List<ExportPart> parts = BackupContents.parts(spec, catalog, parentSpans(spec, destination));
    List<Exported> done = new ExportRound(services, calls, run, spec).export(parts, destination);
    List<DataFile> files = done.stream().flatMap(it -> it.files().stream()).toList();
    DataFiles.requireAll(destination, spec.folder(), files);
    // Check that the chain was not deleted in the meantime.
    var _ = parentSpans(spec, destination);
    Map<Long, ObjectSize> sizes = new TreeMap<>();
    done.forEach(it -> it.sizes().forEach(size -> sizes.merge(size.id(), size, ObjectSize::plus)));
    return new Manifest(
        spec.chain(),
        spec.name(),
        spec.parent(),
        backups.clusterId(),
        services.version().active(),
        spec.start(),
        spec.end(),
        spec.revisions(),
        spec.scope(),
        catalog,
        systemEntries(spec.scope(), catalog),
        parts.stream().map(ExportPart::span).toList(),
        files,
        List.copyOf(sizes.values()));
  }

  private static List<KeySpan> parentSpans(BackupSpec spec, Destination destination) {
    return spec.parent() == null
        ? List.of()
        : new BackupCollection(destination)
            .manifest(spec.chain(), spec.parent(), spec.seal())
            .spans();
  }

  /// These entries are read after the backup's end time, so each counter is past every value that
  /// the backed-up rows took from it.
  private List<KeyValue> systemEntries(BackupScope scope, CatalogHistory catalog) {
    Set<Key> keys = new TreeSet<>(List.of(CatalogKeys.LAST_ID));
    for (Descriptor descriptor : catalog.descriptors()) {
      if (descriptor instanceof SequenceDescriptor) {
        keys.add(CatalogKeys.sequence(descriptor.id()));
      }
    }
    MetaEntries stored = services.catalog().entries();
    List<KeyValue> entries = new ArrayList<>();
    keys.forEach(key -> entries.add(new KeyValue(key, stored.get(key))));
    if (scope.kind() == BackupScope.Kind.CLUSTER) {
      entries.addAll(stored.scan(Keys.SETTINGS));
    }
    return entries.stream().filter(entry -> entry.value() != null).toList();
  }

  private static void removeStrayFiles(BackupCollection collection, Manifest manifest) {
    try {
      collection.removeStrayFiles(manifest);
    } catch (ArchiveException e) {
      LOG.info("could not remove stray files of a backup: name={}", manifest.name(), e);
    }
  }

  @Override
  public void cleanUp(JobRun run) {
    BackupSpec spec = BackupJobCodec.decodeSpec(run.details());
    holds.release(spec);
    try {
      backups.open(spec.uri()).deleteFolder(spec.folder());
    } catch (ArchiveException e) {
      // The storage may be why the job failed. Without an entry in the index the files do no harm.
      LOG.info("could not remove the files of an unfinished backup: name={}", spec.name(), e);
    }
  }
}
