package io.massifdb.rangestore.mvcc;

import static io.massifdb.rangestore.mvcc.BlockRig.bytes;
import static io.massifdb.rangestore.mvcc.BlockRig.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Random scans through the cache against scans of the engine. Writes, moves and other scans run
/// before and in the middle of them, and memory is often short.
class RowCacheModelTest {
  private static final int KEYS = 40;
  private static final int SEEDS = Integer.getInteger("massif.seeds", 150);

  @Test
  void scansThroughTheCacheFindWhatTheEngineHas() {
    long rowsOfBlocks = 0;
    long rowsWithoutValues = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Run run = new Run(seed);
      for (int step = 0; step < 300; step++) {
        run.step();
      }
      rowsOfBlocks += run.rig.rowsOfBlocks;
      rowsWithoutValues += run.rig.rowsWithoutValues;
    }
    assertThat(rowsOfBlocks).isGreaterThan(200L * SEEDS);
    assertThat(rowsWithoutValues).isGreaterThan(5L * SEEDS);
  }

  @Test
  void theCheckingModeFindsAWriteThatWasNotReported() {
    BlockRig rig = new BlockRig(4, 1 << 20, true);
    rig.load(KEYS, "loaded");
    rig.scan();
    rig.range.reader().newest(key(2));
    MvccWriter writer = new MvccWriter();
    Timestamp at = new Timestamp(++rig.now);
    writer.version(key(2), at, new TransactionId(at), bytes("unreported"));
    rig.range.engine.write(writer.batch());
    assertThatThrownBy(rig::scan).hasMessageContaining("wrong value for " + key(2));
    assertThatThrownBy(() -> rig.range.reader().newest(key(2)))
        .hasMessageContaining(key(2) + " is cached with");
  }

  private static final class Run {
    private final int seed;
    private final SeededRandom random;
    private final long bytesMax;
    private final BlockRig rig;

    /// Nobody reads below it, because versions may be gone.
    private long threshold = 1;

    Run(int seed) {
      this.seed = seed;
      random = new SeededRandom(seed);
      bytesMax = random.chance(0.5) ? 2_000 + random.nextInt(6_000) : 1 << 20;
      rig = new BlockRig(1 + random.nextInt(20), bytesMax, random.chance(0.3));
    }

    void step() {
      int choice = random.nextInt(100);
      if (choice < 1) {
        clear(span());
      } else if (choice < 4) {
        threshold += random.nextInt((int) (rig.now - threshold) + 1);
        rig.collectGarbage(threshold);
      } else if (choice < 7) {
        writeLate();
      } else if (choice < 12) {
        rig.range.pass(Duration.ofMillis(1L << random.nextInt(21)));
      } else if (choice < 55) {
        change();
      } else {
        scan(true);
      }
      assertThat(rig.cache.bytes()).isEqualTo(chargedForBlocks()).isLessThanOrEqualTo(bytesMax);
    }

    private long chargedForBlocks() {
      long bytes = 0;
      for (CachedBlock block = rig.cache.memory().below(Key.MAX);
          block != null;
          block = rig.cache.memory().below(block.from())) {
        bytes += block.memoryBytes();
      }
      return bytes;
    }

    private void change() {
      if (random.chance(0.1)) {
        rig.range.move(span(), new Timestamp(time()), 1 + random.nextInt(10));
      } else {
        rig.write(random.nextInt(KEYS), random.chance(0.25) ? null : value());
      }
    }

    private String value() {
      return (char) ('a' + random.nextInt(26)) + " ".repeat(random.nextInt(150)) + rig.now;
    }

    /// An intent is resolved at its commit timestamp, which may lie below the rows of its block.
    private void writeLate() {
      int number = random.nextInt(KEYS);
      Version newest = new MvccReader(rig.range.engine, new IntentIndex()).newest(key(number));
      long above =
          Math.max(
              Math.max(threshold, rig.range.history.threshold().value()),
              newest == null ? 0 : newest.timestamp().value());
      if (above < rig.now) {
        rig.write(number, value(), above + 1 + random.nextInt((int) (rig.now - above)));
      }
    }

    private void clear(KeySpan span) {
      threshold = ++rig.now;
      rig.range.ofRange.collectsBelow(new Timestamp(threshold));
      if (random.chance(0.5)) {
        rig.removeAll(span);
      } else {
        MvccWriter writer = new MvccWriter();
        writer.clear(span);
        rig.range.apply(writer.batch());
      }
    }

    private void scan(boolean isDisturbed) {
      KeySpans spans = random.chance(0.7) ? KeySpans.of(span()) : points();
      long at = time();
      if (isDisturbed) {
        rig.pageRows = random.chance(0.5) ? Integer.MAX_VALUE : 1 + random.nextInt(10);
        rig.overlay = random.chance(0.7) ? List.of() : ownWrites();
        rig.isNarrow = random.chance(seed % 2 == 0 ? 0.97 : 0.3);
      }
      List<String> expected = rig.engineScan(spans, at);
      Runnable before = rig.meanwhile;
      rig.meanwhile = isDisturbed && random.chance(0.4) ? this::disturb : () -> {};
      assertThat(rig.scan(spans, at)).as("seed " + seed).isEqualTo(expected);
      rig.meanwhile = before;
    }

    private void disturb() {
      if (random.chance(0.3)) {
        change();
      } else if (random.chance(0.1)) {
        scan(false);
      }
    }

    /// At or above the threshold, and mostly recent.
    private long time() {
      return Math.max(threshold, rig.now - random.nextInt(1 << random.nextInt(7)));
    }

    private List<KeyValue> ownWrites() {
      List<KeyValue> writes = new ArrayList<>();
      double share = random.chance(0.5) ? 0.05 : 0.5;
      for (int number = 0; number < KEYS; number++) {
        if (random.chance(share)) {
          writes.add(new KeyValue(key(number), random.chance(0.3) ? null : bytes("own")));
        }
      }
      return writes;
    }

    private KeySpan span() {
      if (random.chance(0.4)) {
        return new KeySpan(key(0), key(KEYS + 1));
      }
      int from = random.nextInt(KEYS);
      Key start = random.chance(0.2) ? key(from).next() : key(from);
      return new KeySpan(start, key(from + 1 + random.nextInt(KEYS - from)));
    }

    private KeySpans points() {
      TreeSet<Integer> numbers = new TreeSet<>();
      for (int i = random.chance(0.5) ? 2 : 6; i > 0; i--) {
        numbers.add(random.nextInt(KEYS));
      }
      List<KeySpan> spans = new ArrayList<>();
      for (int number : numbers) {
        // Some spans reach up to the next one, and so across blocks.
        Integer next = numbers.higher(number);
        spans.add(
            next != null && next > number + 1 && random.chance(0.3)
                ? new KeySpan(key(number), key(next - 1))
                : KeySpan.of(key(number)));
      }
      return new KeySpans(spans);
    }
  }
}
