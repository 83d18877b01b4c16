package io.massifdb.server.node;

import io.massifdb.backup.export.BackupHolds;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.ddl.gc.DroppedData.Waiting;
import io.massifdb.kvapi.KeySpan;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Revokes the holds that finished backups leave for the next incremental one. No statement
/// releases them, so a full disk does, if nothing else retains the dropped data.
public final class IdleHolds {
  private static final Logger LOG = LoggerFactory.getLogger(IdleHolds.class);

  private IdleHolds() {}

  /// Blocks.
  public static void revoke(Holds holds, Supplier<StatusReport> status, List<Waiting> waiting) {
    if (waiting.isEmpty()) {
      return;
    }
    List<Hold> held = holds.all().stream().filter(hold -> !hold.lost()).toList();
    if (held.stream().noneMatch(BackupHolds::awaitsNextBackup)) {
      return;
    }
    List<RangeReport> ranges = status.get().ranges();
    List<Hold> obstacles =
        waiting.stream()
            .map(dropped -> keepers(dropped, held, ranges))
            .filter(keepers -> keepers.stream().allMatch(BackupHolds::awaitsNextBackup))
            .flatMap(List::stream)
            .distinct()
            .toList();
    for (Hold hold : obstacles) {
      if (holds.revoke(hold)) {
        LOG.warn(
            "a full disk ends a hold on dropped data, so make a full backup next: hold={}",
            hold.name());
      }
    }
  }

  /// A range gives up its history as a whole, so holds on the neighbours count too.
  private static List<Hold> keepers(Waiting dropped, List<Hold> held, List<RangeReport> ranges) {
    List<KeySpan> affected =
        Stream.concat(
                Stream.of(dropped.span()),
                ranges.stream()
                    .map(range -> new KeySpan(range.start(), range.end()))
                    .filter(dropped.span()::overlaps))
            .toList();
    return held.stream()
        .filter(hold -> !hold.at().isAfter(dropped.gone()))
        .filter(hold ->
            hold.spans().stream().anyMatch(span -> affected.stream().anyMatch(span::overlaps)))
        .toList();
  }
}
