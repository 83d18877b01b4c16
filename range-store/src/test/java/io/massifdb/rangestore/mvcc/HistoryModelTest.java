package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.versions.GarbageScan;
import io.massifdb.rangestore.versions.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

/// Writes, half-done moves and garbage collections, restarts and reads in random order, against a
/// naive reader that keeps every version.
class HistoryModelTest {
  private static final int KEYS = 40;

  @Property(tries = 150, shrinking = ShrinkingMode.OFF)
  void everyReadAgreesWithTheNaiveReader(@ForAll long seed) {
    Run run = new Run(new Random(seed));
    for (int step = 0; step < 400; step++) {
      run.step();
    }
  }

  private static final class Run {
    private final Random random;
    private final HistoryRig rig;
    private final NavigableMap<Key, NavigableMap<Timestamp, Version>> model = new TreeMap<>();
    private final List<Timestamp> times = new ArrayList<>(List.of(Timestamp.ofMillis(100_000)));

    /// The index in [#times] of the garbage collection threshold.
    private int collected;

    Run(Random random) {
      this.random = random;
      long bytes = random.nextBoolean() ? 1 << 20 : 40_000;
      rig = new HistoryRig(new RowCacheSettings(bytes, 1 + random.nextInt(4), Duration.ZERO, true));
    }

    void step() {
      int choice = random.nextInt(100);
      if (choice < 40) {
        write();
      } else if (choice < 45) {
        rig.move(span(), time(), 1 + random.nextInt(30));
      } else if (choice < 46) {
        collect();
      } else if (choice < 47) {
        rig.restart();
      } else if (choice < 70) {
        scan(rig.reader(), time());
      } else if (choice < 78) {
        scanSnapshotDuringWrites();
      } else if (choice < 90) {
        refresh();
      } else {
        lookUp();
      }
    }

    private void write() {
      Timestamp begin = Timestamp.ofMillis(times.getLast().millis() + (1L << random.nextInt(14)));
      Timestamp at = new Timestamp(begin.value() + random.nextInt(2));
      times.add(at);
      MvccWriter writer = new MvccWriter();
      byte[] value = random.nextInt(4) > 0 ? null : at.toString().getBytes(StandardCharsets.UTF_8);
      int first = random.nextInt(KEYS);
      for (int i = value == null ? random.nextInt(5) : 0; i >= 0; i--) {
        Version version = new Version(at, new TransactionId(begin), value);
        writer.version(key(first + i), at, version.writer(), value);
        model.computeIfAbsent(key(first + i), _ -> new TreeMap<>()).put(at, version);
      }
      rig.apply(writer.batch());
    }

    private void collect() {
      collected += random.nextInt((times.size() - collected + 1) / 2);
      WriteBatch batch = new WriteBatch();
      try (GarbageScan scan = new GarbageScan(rig.engine, KeySpan.ALL, times.get(collected))) {
        List<GarbageScan.Garbage> garbage = scan.next(1 + random.nextInt(100), 1_000);
        if (garbage != null) {
          garbage.forEach(version -> batch.delete(version.family(), version.engineKey()));
        }
      }
      rig.apply(batch);
    }

    private void scan(MvccReader reader, Timestamp at) {
      boolean reverse = random.nextInt(3) == 0;
      KeySpans spans = reverse ? KeySpans.of(span()) : spans();
      int limit = random.nextBoolean() ? 1 + random.nextInt(2) : Integer.MAX_VALUE;
      List<String> all = expectedRows(spans, at);
      assertThat(HistoryRig.scan(reader, spans, at, reverse, limit))
          .isEqualTo((reverse ? all.reversed() : all).stream().limit(limit).toList());
    }

    /// What such a scan leaves in the caches must not hide the writes from later ones.
    private void scanSnapshotDuringWrites() {
      Timestamp at = time();
      try (RowCache.Filling filling = rig.cache.begin(KeySpan.ALL);
          Engine.Snapshot snapshot = rig.engine.snapshot()) {
        MvccReader reader = rig.reader().over(snapshot, filling);
        for (int i = random.nextInt(3); i > 0; i--) {
          write();
          rig.move(span(), time(), random.nextInt(3));
        }
        if (random.nextBoolean()) {
          scan(reader, at);
          return;
        }
        KeySpans spans = KeySpans.of(new KeySpan(key(random.nextInt(5)), key(2 * KEYS)));
        Collected rows = new Collected();
        new CachedScan(reader, rig.cache, filling, spans, at).run(rows);
        assertThat(rows.all).isEqualTo(expectedRows(spans, at));
      }
    }

    private void refresh() {
      Timestamp one = time();
      Timestamp other = time();
      Timestamp from = Timestamp.min(one, other);
      Timestamp to = Timestamp.max(one, other);
      TransactionId own = new TransactionId(Timestamp.ofMillis(to.millis()));
      KeySpan span = span();
      boolean expected =
          model.subMap(span.start(), span.end()).values().stream()
              .flatMap(versions -> versions.subMap(from, false, to, true).values().stream())
              .anyMatch(version -> !version.writer().equals(own));
      assertThat(rig.reader().hasForeignVersion(span, from, to, own)).isEqualTo(expected);
    }

    /// Above the garbage collection threshold a deletion must be found as well.
    private void lookUp() {
      Key key = key(random.nextInt(KEYS));
      Timestamp at = time();
      Version expected = expectedVersion(key, at);
      Version found = rig.reader().newestAtOrBelow(key, at);
      if (expected != null && expected.timestamp().isAfter(times.get(collected))) {
        assertThat(found == null ? null : found.timestamp()).isEqualTo(expected.timestamp());
        assertThat(rig.reader().ownVersion(key, expected.writer())).isEqualTo(expected.timestamp());
      }
      assertThat(found == null ? null : found.value())
          .isEqualTo(expected == null ? null : expected.value());
    }

    private List<String> expectedRows(KeySpans spans, Timestamp at) {
      List<String> rows = new ArrayList<>();
      for (Key key : model.keySet()) {
        Version version = expectedVersion(key, at);
        byte[] value = version == null ? null : version.value();
        if (value != null && spans.contains(key)) {
          rows.add(HistoryRig.row(key, value));
        }
      }
      return rows;
    }

    private @Nullable Version expectedVersion(Key key, Timestamp at) {
      Map.Entry<Timestamp, Version> entry = model.getOrDefault(key, new TreeMap<>()).floorEntry(at);
      return entry == null ? null : entry.getValue();
    }

    /// At or above the garbage collection threshold, and mostly recent.
    private Timestamp time() {
      int back = random.nextInt(1 << random.nextInt(7));
      return times.get(Math.max(collected, times.size() - 1 - back));
    }

    private KeySpan span() {
      if (random.nextBoolean()) {
        return KeySpan.prefix(Key.of(4));
      }
      int from = random.nextInt(KEYS);
      return span(from, from + 1 + random.nextInt(KEYS));
    }

    private KeySpans spans() {
      if (random.nextInt(3) > 0) {
        return KeySpans.of(span());
      }
      List<KeySpan> spans = new ArrayList<>();
      for (int from = random.nextInt(5); from < KEYS; ) {
        int to = from + 1 + random.nextInt(12);
        spans.add(random.nextInt(3) == 0 ? KeySpan.of(key(from)) : span(from, to));
        from = to + 1 + random.nextInt(3);
      }
      return new KeySpans(spans);
    }

    /// With every kind of bound that can lie among the versions of a row.
    private KeySpan span(int from, int to) {
      Key start = random.nextBoolean() ? key(from) : key(from).next();
      Key guessed = Key.guessedEnd(Keys.append(key(to), new byte[1]).bytes());
      return new KeySpan(start, List.of(key(to), key(to).next(), guessed).get(random.nextInt(3)));
    }

    /// Every fourth key ends in 0, like a successor.
    private static Key key(int number) {
      return Key.of(4, number / 4, number % 4);
    }
  }

  private static final class Collected implements CachedScan.Rows {
    private final List<String> all = new ArrayList<>();

    @Override
    public boolean accept(Key key, byte[] value) {
      all.add(HistoryRig.row(key, value));
      return false;
    }

    @Override
    public boolean accept(RowBlock rows, int from, int to) {
      for (int i = from; i < to; i++) {
        accept(new Key(rows.key(i)), rows.value(i));
      }
      return false;
    }
  }
}
