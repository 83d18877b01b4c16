package io.massifdb.rangestore.intents;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccScan;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.testkit.MemoryEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IntentIndexTest {
  private static final TransactionId WRITER = new TransactionId(new Timestamp(10));
  private static final Intent INTENT =
      new Intent(
          WRITER,
          key(0),
          new NodeId(1),
          WRITER.begin(),
          List.of(new Intent.Provisional(1, new byte[] {1})));

  private final MemoryEngine engine = new MemoryEngine();

  private static Key key(int number) {
    return Key.of(4, number >> 16, number >> 8, number);
  }

  private void write(IntentIndex index, MvccWriter writer) {
    engine.write(writer.batch());
    index.follow(engine, writer.batch(), _ -> {});
  }

  private IntentIndex loaded(int intents) {
    IntentIndex index = new IntentIndex();
    for (int from = 0; from < intents; from += 20) {
      MvccWriter writer = new MvccWriter();
      for (int i = from; i < from + 20; i++) {
        writer.intent(key(i), INTENT);
      }
      write(index, writer);
    }
    return index;
  }

  private List<Key> walk(IntentIndex index, KeySpan span, boolean reverse) {
    List<Key> keys = new ArrayList<>();
    try (IntentCursor cursor = new MvccReader(engine, index).intentsIn(span, reverse)) {
      while (cursor.advance()) {
        keys.add(cursor.key());
      }
    }
    return keys;
  }

  @Test
  void aTinyIndexFindsExactlyTheIntentsOfTheEngine() {
    Random random = new Random(1);
    IntentIndex index = new IntentIndex(new IntentLimits(6, 8, 2, 8, 100));
    TreeSet<Key> model = new TreeSet<>();
    for (int step = 0; step < 2_000; step++) {
      MvccWriter writer = new MvccWriter();
      boolean grows = step / 50 % 2 == 0;
      for (int i = random.nextInt(12); i >= 0; i--) {
        Key key = key(random.nextInt(60));
        if (random.nextInt(10) < (grows ? 7 : 1)) {
          writer.intent(key, INTENT);
          model.add(key);
        } else if (model.remove(key)) {
          writer.removeIntent(key);
        }
      }
      write(index, writer);
      if (step % 97 == 0) {
        index.rebuild(engine, KeySpan.ALL);
      }
      int from = random.nextInt(60);
      KeySpan span = new KeySpan(key(from), key(from + 1 + random.nextInt(60)));
      var expected = model.subSet(span.start(), true, span.end(), false);
      assertThat(walk(index, span, false)).isEqualTo(List.copyOf(expected));
      assertThat(walk(index.copyOf(List.of(span)), span, true))
          .isEqualTo(List.copyOf(expected.descendingSet()));
      assertThat(model).allMatch(index::mayContain);
      assertThat(index.entries()).isLessThanOrEqualTo(Math.min(6, model.size()));
    }
  }

  @Test
  void memoryIsBoundedAndResolvedKeysLeaveTheIndex() {
    IntentIndex index = loaded(50_000);
    assertThat(index.entries()).isLessThanOrEqualTo(IntentLimits.DEFAULT.indexEntries());
    MvccWriter writer = new MvccWriter();
    for (int i = 0; i < 30_001; i++) {
      writer.removeIntent(key(i));
    }
    write(index, writer);
    assertThat(index.isEmptyIn(new KeySpan(key(0), key(30_001)))).isTrue();
    assertThat(walk(index, KeySpan.ALL, false)).hasSize(19_999);
  }

  @Test
  void pagingThroughIntentsLooksAtEachAboutOnce() {
    MvccReader reader = new MvccReader(engine, loaded(50_000));
    AtomicInteger looks = new AtomicInteger();
    AtomicInteger rows = new AtomicInteger();
    KeySpan rest = KeySpan.ALL;
    while (rest != null) {
      MvccScan.Spec spec =
          new MvccScan.Spec(
              rest,
              false,
              Timestamp.MAX,
              null,
              0,
              List.of(),
              _ -> looks.incrementAndGet() < 0,
              _ -> false);
      spec = seeingAllAsCommitted(spec);
      Key resume = reader.scan(spec, (_, _) -> rows.incrementAndGet() % 100 == 0).resume();
      rest = resume == null ? null : rest.from(resume);
    }
    assertThat(rows.get()).isEqualTo(50_000);
    assertThat(looks.get()).isLessThan(2 * 50_000);
  }

  private static MvccScan.Spec seeingAllAsCommitted(MvccScan.Spec spec) {
    return new MvccScan.Spec(
        spec.spans(),
        false,
        spec.at(),
        null,
        0,
        List.of(),
        spec.conflicting(),
        Intent::newest,
        spec.skipped());
  }

  @Test
  void aSortedBatchLooksItsVersionsUpWithOneIteratorPerFamily() {
    MvccWriter writer = new MvccWriter();
    for (int i = 0; i < 1_000; i += 7) {
      writer.version(key(i), new Timestamp(5), WRITER, new byte[] {1});
      writer.version(key(i), new Timestamp(6 + i), WRITER, i % 2 == 0 ? null : new byte[] {2});
    }
    engine.write(writer.batch());
    AtomicInteger iterators = new AtomicInteger();
    MvccReader reader = new MvccReader(counting(iterators), new IntentIndex());
    try (var _ = reader.probe(new KeySpan(key(0), key(1_000)))) {
      for (int i = 0; i < 1_000; i += 1 + i % 23) {
        Version newest = reader.newest(key(i));
        assertThat(newest == null ? null : newest.timestamp())
            .isEqualTo(i % 7 == 0 ? new Timestamp(6 + i) : null);
      }
    }
    assertThat(iterators.get()).isEqualTo(2);
  }

  private EngineReader counting(AtomicInteger iterators) {
    return new EngineReader() {
      @Override
      public byte @Nullable [] get(Family family, byte[] key) {
        return engine.get(family, key);
      }

      @Override
      public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
        iterators.incrementAndGet();
        return engine.iterator(family, lower, upper);
      }
    };
  }
}
