package io.massifdb.server.node;

import io.massifdb.cluster.allocator.Allocator;
import io.massifdb.cluster.allocator.AllocatorInputs;
import io.massifdb.cluster.settings.StoredSettings;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import java.time.Duration;

/// The part of a [Node] that steers the cluster: its settings, the places of replicas and leases,
/// and the questions that nodes ask each other.
final class ClusterPart {
  private static final String SETTINGS_CHANGED = "settings-changed";

  final StoredSettings storedSettings;
  final RangeMoves moves;
  final ClusterBackends backends;
  private final Allocator allocator;
  private final Transport transport;

  ClusterPart(StoragePart storage, NodeSettings settings) {
    NodeSeams seams = storage.seams;
    this.transport = seams.transport();
    this.storedSettings =
        new StoredSettings(
            storage.catalog.entries(), storage.clusterSettings, this::tellOfSettings);
    storage.version.readThrough(storedSettings::reload);
    this.moves = new RangeMoves(storage.sender, storage.status::gather);
    this.allocator =
        new Allocator(
            settings.allocator(),
            storage.status::gather,
            storage.registry::standings,
            storage.oracleServer::issued,
            new AllocatorInputs(
                storage.placements::current,
                storage.clusterSettings,
                storage.addresses::hosts,
                settings.admission().slots(),
                storage.placements::databaseOf),
            storage.sender,
            storage.localRanges,
            seams.clock(),
            seams.scheduler());
    storage.directory.publishHomes(allocator::homes);
    this.backends =
        new ClusterBackends(
            transport,
            seams.clock(),
            seams.scheduler(),
            storage.addresses,
            storage.registry::standings,
            storage.store::locks);
    backends
        .questions()
        .answer(
            SETTINGS_CHANGED,
            _ -> {
              var _ = storedSettings.reload();
              return new byte[0];
            });
  }

  /// Waits at most a second. A node that misses the message reads the values within five seconds.
  private void tellOfSettings() {
    var _ =
        backends
            .questions()
            .askOthers(SETTINGS_CHANGED, new byte[0], Duration.ofSeconds(1), _ -> false);
  }

  void serve() {
    transport.register(Channel.BACKENDS, backends.handler());
  }

  void start() {
    allocator.start();
  }

  void close() {
    allocator.close();
  }
}
