package io.massifdb.rangestore;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.load.CommitSample;
import io.massifdb.rangestore.load.GroupBlocks;
import io.massifdb.rangestore.mvcc.ScanPacer;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Chooses the split key of a range that has grown too large. Any edge of a tenant group comes
/// first, so that a group is cut only when it is too large by itself.
///
/// Otherwise, within the middle half of the range's bytes, it takes the key that the fewest commits
/// cross, since those become two-phase commits. Ties go to a table boundary, which keeps rows and
/// indexes together, and then to the key nearest the middle.
///
/// It counts uncompressed bytes, including old versions and intents, in an engine snapshot. A split
/// key is the first key of a row, a table or a group.
final class SplitDecider {
  /// Each side gets at least the range's bytes divided by this, if the rows allow it.
  private static final int SIDE_PART = 4;

  /// The range is divided into this many parts. Inside a table, each part offers one candidate row.
  private static final int STEPS = 8;

  private record Candidate(Key key, long crossings, boolean isInsideTable, long offMiddle) {
    static final Comparator<Candidate> BEST_FIRST =
        Comparator.comparingLong(Candidate::crossings)
            .thenComparing(Candidate::isInsideTable)
            .thenComparingLong(Candidate::offMiddle);
  }

  private final Engine engine;
  private final Clock clock;
  private final long splitBytes;

  SplitDecider(Engine engine, Clock clock, long splitBytes) {
    this.engine = engine;
    this.clock = clock;
    this.splitBytes = splitBytes;
  }

  /// The key to split a range of `bytes` at; null when it should not or cannot be split. Both sides
  /// get a row, so a range of one row is not split, however many versions it has.
  @Nullable Key splitKey(KeySpan range, long bytes, CommitSample commits)
      throws InterruptedException {
    if (range.start().compareTo(Keys.CATALOG_START) < 0 || bytes <= splitBytes) {
      return null;
    }
    try (Engine.Snapshot snapshot = engine.snapshot();
        StatisticsScan scan = new StatisticsScan(snapshot, range)) {
      return best(
          scan, bytes, commits, from -> StatisticsScan.firstRow(snapshot, from, range.end()));
    }
  }

  /// @param rowFrom the range's first row at or after a key
  private @Nullable Key best(
      StatisticsScan scan, long bytes, CommitSample commits, Function<Key, @Nullable Key> rowFrom)
      throws InterruptedException {
    ScanPacer pacer = new ScanPacer(clock);
    List<Candidate> candidates = new ArrayList<>();
    List<Candidate> edges = new ArrayList<>();
    KeySpan block = null;
    long side = bytes / SIDE_PART;
    long consideredStep = -1;
    Key previous = null;
    Key lastResort = null;
    for (Key row = scan.nextRow(); row != null; row = scan.nextRow()) {
      if (block == null || !block.contains(row)) {
        if (block != null) {
          long offMiddle = Math.abs(scan.counted().totalBytes() - bytes / 2);
          edges.add(new Candidate(edge(block, row), 0, false, offMiddle));
        }
        block = GroupBlocks.around(row);
      }
      if (previous != null && !row.equals(previous)) {
        lastResort = row;
        long before = scan.counted().totalBytes();
        if (before > bytes - side) {
          break;
        }
        Key boundary = tableBoundary(previous, row);
        long step = before * STEPS / bytes;
        if (before >= side && (boundary != null || step > consideredStep)) {
          consideredStep = step;
          Key key = boundary == null ? row : boundary;
          candidates.add(
              new Candidate(
                  key,
                  commits.crossing(key).size(),
                  boundary == null,
                  Math.abs(before - bytes / 2)));
        }
      }
      previous = row;
      pacer.step(scan);
    }
    if (!edges.isEmpty()) {
      return Collections.min(edges, Candidate.BEST_FIRST).key();
    }
    Key beyond = block == null ? null : rowFrom.apply(block.end());
    if (block != null && beyond != null) {
      return edge(block, beyond);
    }
    return candidates.isEmpty()
        ? lastResort
        : Collections.min(candidates, Candidate.BEST_FIRST).key();
  }

  /// The edge between a block and a later row. The keys of all groups go to the right of tables
  /// that have none, so that no later group lands among those.
  private static Key edge(KeySpan block, Key row) {
    return GroupKeys.ALL.contains(block) ? GroupBlocks.around(row).start() : block.end();
  }

  /// The start of the row's table, if the previous row lies in another.
  private static @Nullable Key tableBoundary(Key previous, Key row) {
    if (previous.compareTo(Keys.TABLES_START) < 0) {
      return null;
    }
    Key table = Keys.tablePrefix(row);
    return previous.compareTo(table) < 0 ? table : null;
  }
}
