package io.massifdb.backup.export;

import io.massifdb.backup.archive.Seal;
import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.backup.manifest.BackupJobCodec;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Plans backups: finds the parent of an incremental backup, and refuses requests that cannot work.
/// Thread-safe.
public final class Backups {
  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final Destinations destinations;
  private final ClusterSettings settings;
  private final String clusterId;
  private final RandomSource random;

  public Backups(
      TransactionCoordinator transactions,
      CatalogStore catalog,
      Destinations destinations,
      ClusterSettings settings,
      String clusterId,
      RandomSource random) {
    this.transactions = transactions;
    this.catalog = catalog;
    this.destinations = destinations;
    this.settings = settings;
    this.clusterId = clusterId;
    this.random = random;
  }

  /// Lets this node run backup jobs and export files for jobs that other nodes run.
  public void serve(BackupServices services, NodeId self, LeaseView leases, Scheduler scheduler) {
    ExportCalls calls = new ExportCalls(services, this, self, leases, scheduler);
    calls.register();
    services.jobs().register(JobKind.BACKUP, new BackupJob(services, this, calls));
  }

  public Destinations destinations() {
    return destinations;
  }

  public Destination open(String uri) {
    return destinations.open(uri);
  }

  public String clusterId() {
    return clusterId;
  }

  RandomSource random() {
    return random;
  }

  /// Plans a backup. Reads the collection but writes nothing to it.
  public PlannedBackup plan(BackupRequest request, BackupServices services) {
    Destination destination = open(request.uri());
    BackupCollection collection = new BackupCollection(destination);
    String passphrase = request.passphrase();
    Seal seal = Seal.NONE;
    BackupChain chain = null;
    if (request.incremental()) {
      String name = collection.resolve(request.chain());
      seal = collection.seal(name, passphrase);
      chain = collection.load(name, seal);
    } else {
      // Fail now if the storage address is wrong; the job would retry for minutes.
      var _ = collection.chains();
      seal = passphrase == null ? seal : Seal.create(passphrase, random);
    }
    // The timestamp is allocated after the parent was found, so that it is later than the parent's
    // end.
    Timestamp end =
        request.end() != null ? request.end() : Timestamp.endOfMillis(transactions.now().millis());
    BackupScope scope = chain == null ? request.scope() : continued(chain, request, end);
    long id = catalog.newId();
    String name = BackupNames.of(end, id);
    BackupScope first =
        chain == null
            ? roots(scope, catalogAt(request.end()).relations())
            : roots(
                chain.manifests().getFirst().scope(),
                chain.manifests().getFirst().catalog().descriptors());
    BackupSpec spec =
        new BackupSpec(
            request.uri(),
            seal,
            chain == null ? name : chain.name(),
            name,
            chain == null ? null : chain.last().name(),
            chain == null ? Timestamp.ZERO : chain.to(),
            end,
            request.revisions(),
            scope,
            series(destination, first),
            Objects.requireNonNullElse(
                request.historyKept(), settings.get(BackupSettings.HISTORY_RETENTION)));
    JobDefinition job =
        new JobDefinition(
            id,
            JobKind.BACKUP,
            request.description(),
            request.owner(),
            BackupJobCodec.encode(withPartitions(spec, services)));
    return new PlannedBackup(job, spec.chain(), name, end);
  }

  /// Adds the tables that were partitions at any moment of the backup. The job stores the result,
  /// so a node that takes it over exports the same keys, whichever release it runs.
  private static BackupSpec withPartitions(BackupSpec spec, BackupServices services) {
    CatalogSnapshot now = services.catalog().latest();
    BackupScope scope = spec.scope();
    if (scope.kind() != BackupScope.Kind.TABLES
        || (!scope.hasPartitionedTable(now)
            && !scope.hasParentTable(now)
            && Each.all(scope.ids(), id -> find(now, id) != null))) {
      return spec;
    }
    try {
      CatalogHistoryReader.awaitEnd(services, spec, Work::checkpoint);
      return spec.withScope(
          scope.withPartitions(CatalogHistoryReader.read(services, spec).descriptors()));
    } catch (RuntimeException e) {
      throw BackupHolds.explained(e, spec);
    }
  }

  /// Leaves out the partitions whose parents are in the scope, according to any of these descriptor
  /// versions.
  private static BackupScope roots(BackupScope scope, Collection<? extends Descriptor> versions) {
    Set<Long> ids = new TreeSet<>(scope.ids());
    versions.stream().filter(scope::holdsParentOf).forEach(it -> ids.remove(it.id()));
    return new BackupScope(scope.kind(), List.copyOf(ids));
  }

  /// Names a series of backups. It is a digest because hold owners are visible to more roles than
  /// destinations are.
  private static String series(Destination destination, BackupScope scope) {
    byte[] identity = (destination.location() + " " + scope).getBytes(StandardCharsets.UTF_8);
    return "backups " + UUID.nameUUIDFromBytes(identity);
  }

  /// Returns the scope of an incremental backup: the request's objects, and the parent's objects
  /// that were dropped or detached since. A detached partition stays in the chain, which would
  /// otherwise have a gap if it were attached again.
  private BackupScope continued(BackupChain chain, BackupRequest request, Timestamp end) {
    Manifest parent = chain.last();
    BackupScope scope = request.scope();
    if (!parent.clusterId().equals(clusterId)) {
      throw cannotContinue(parent, "it was made by another cluster");
    }
    if (parent.scope().kind() != scope.kind()) {
      String kind = parent.scope().kind().name().toLowerCase(Locale.ROOT);
      throw cannotContinue(
          parent, "it is a backup of " + (kind.equals("cluster") ? "the cluster" : kind));
    }
    if (!end.isAfter(parent.end())) {
      throw cannotContinue(
          parent,
          "it already covers the time until " + Instant.ofEpochMilli(parent.end().millis()));
    }
    CatalogSnapshot before = parent.catalog().at(parent.end());
    CatalogSnapshot now = catalogAt(request.end());
    List<Long> ids = new ArrayList<>(scope.ids());
    BackupScope asked = scope.withPartitions(now.relations());
    Set<Long> partitions = new HashSet<>();
    for (Manifest manifest : chain.manifests()) {
      manifest.catalog().descriptors().stream()
          .filter(manifest.scope()::holdsParentOf)
          .forEach(it -> partitions.add(it.id()));
    }
    for (long id : parent.scope().ids()) {
      Descriptor present = find(now, id);
      if (present != null && !asked.holds(present) && !partitions.contains(id)) {
        throw cannotContinue(
            parent, "it holds \"" + present.name() + "\", which this backup would leave out");
      }
      if (find(before, id) != null) {
        ids.add(id);
      }
    }
    return new BackupScope(scope.kind(), ids);
  }

  private static @Nullable Descriptor find(CatalogSnapshot catalog, long id) {
    DatabaseDescriptor database = catalog.database(id).orElse(null);
    return database != null ? database : catalog.relation(id).orElse(null);
  }

  /// Returns the catalog at the given time or, for null, the newest that this node knows.
  CatalogSnapshot catalogAt(@Nullable Timestamp moment) {
    if (moment == null) {
      return catalog.latest();
    }
    Transaction reader = transactions.beginAsOf(moment.millis());
    try {
      return catalog.read(reader);
    } finally {
      reader.rollback();
    }
  }

  private static SqlException cannotContinue(Manifest parent, String why) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot add to backup \"%s\": %s".formatted(parent.chain(), why),
        null,
        "BACKUP without LATEST IN makes a full backup.");
  }
}
