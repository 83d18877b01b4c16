package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.port.GarbageHorizon;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.txnlayer.ExportedSnapshot;
import java.time.Duration;

/// Passes a snapshot's protection from garbage collection from its exporter to an importer.
/// Thread-safe.
public record SnapshotHandover(GarbageHorizon horizon, TransactionStatusSource gateways) {
  /// Must be called after the importer is in this gateway's registry. Blocks.
  ///
  /// @return false if the exporter has ended or its node is gone
  public boolean takeOver(ExportedSnapshot snapshot, Duration budget) {
    // This call registers the importer. If the exporter is still open afterwards, the protection
    // had no gap.
    var _ = horizon.oldestNeeded(budget);
    return switch (gateways.status(snapshot.gateway(), snapshot.exporter())) {
      // A busy node must not fail a dump. If versions were collected, a read reports that.
      case ALIVE, SILENT -> true;
      case ENDED, UNREACHABLE -> false;
    };
  }
}
