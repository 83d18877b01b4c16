package io.massifdb.simulation;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.intents.ErasureIntent;
import io.massifdb.rangestore.intents.IntentRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Counts what one batch does to the runs of intents and the erasures in an engine that does not
/// hold it yet.
final class RunProbes implements WriteBatch.Visitor {
  /// The probe misses a shadow that follows more single intents than this. Without a bound, each
  /// single intent of a large transaction would pass all its earlier ones.
  private static final int STEPS_BACK_MAX = 16;

  private final EngineReader before;
  private final Probes probes;

  /// The runs that the batch has removed, unless it has put their parts back.
  private final List<IntentRun> removed = new ArrayList<>();

  private RunProbes(EngineReader before, Probes probes) {
    this.before = before;
    this.probes = probes;
  }

  /// @param probes has counted all earlier batches of this engine
  static void count(WriteBatch batch, EngineReader before, Probes probes) {
    RunProbes visitor = new RunProbes(before, probes);
    batch.forEach(Family.INTENT, visitor);
    probes.count(Probe.RUN_RESOLVED, visitor.removed.size());
    batch.forEachEntry((family, key, value) -> {
      if (family == Family.META && LocalKeys.isErasure(key)) {
        probes.count(value == null ? Probe.ERASURE_COLLECTED : Probe.ERASURE_COMMITTED, 1);
      }
    });
  }

  @Override
  public void put(Family family, byte[] key, byte[] value) {
    if (!IntentRun.is(value)) {
      boolean mayHaveRuns = probes.counts().containsKey(Probe.RUN_WRITTEN);
      probes.count(Probe.RUN_SHADOWED, mayHaveRuns && isInRun(new Key(key)) ? 1 : 0);
      return;
    }
    if (ErasureIntent.is(value)) {
      probes.count(Probe.ERASURE_WRITTEN, 1);
      return;
    }
    IntentRun run = IntentRun.decode(value);
    byte[] earlier = before.get(family, key);
    if (earlier != null && ErasureIntent.is(earlier)) {
      probes.count(Probe.ERASURE_REWRITTEN, 1);
    } else if (removed.removeIf(old -> isPart(run, old))) {
      probes.count(Probe.RUN_CUT, 1);
    } else if (earlier == null) {
      probes.count(Probe.RUN_WRITTEN, 1);
    } else {
      boolean trims = floor(run) > floor(IntentRun.decode(earlier));
      probes.count(trims ? Probe.RUN_TRIMMED : Probe.RUN_REWRITTEN, 1);
    }
  }

  @Override
  public void delete(Family family, byte[] key) {
    byte[] earlier = before.get(family, key);
    if (earlier != null && isListed(earlier)) {
      removed.add(IntentRun.decode(earlier));
    }
  }

  @Override
  public void deleteRange(Family family, byte[] from, byte[] to) {}

  private static boolean isListed(byte[] entry) {
    return IntentRun.is(entry) && !ErasureIntent.is(entry);
  }

  private static boolean isPart(IntentRun part, IntentRun whole) {
    return whole.find(part.key(0)) != null && part.intent(0).isOf(whole.intent(0).transaction());
  }

  private static int floor(IntentRun run) {
    return IntStream.range(0, run.size()).map(i -> run.intent(i).floor()).max().orElseThrow();
  }

  /// Runs are disjoint, so only the last one that begins at or below the key can hold it.
  private boolean isInRun(Key key) {
    byte[] upper = key.next().next().bytes();
    try (EngineIterator entries = before.iterator(Family.INTENT, Key.MIN.bytes(), upper)) {
      entries.seekToLast();
      for (int steps = 0; steps < STEPS_BACK_MAX && entries.isValid(); steps++) {
        if (IntentRun.is(entries.value())) {
          return isListed(entries.value()) && IntentRun.decode(entries.value()).find(key) != null;
        }
        entries.previous();
      }
    }
    return false;
  }
}
