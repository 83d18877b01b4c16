package io.massifdb.kvapi.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PersistentMapTest {
  /// With 3 hashes, most priorities are equal.
  @ParameterizedTest
  @ValueSource(ints = {3, 1_000})
  void agreesWithATreeMap(int hashes) {
    SplittableRandom random = new SplittableRandom(1);
    PersistentMap<Integer, String> map = PersistentMap.empty(key -> key % hashes);
    TreeMap<Integer, String> model = new TreeMap<>();
    for (int round = 0; round < 300; round++) {
      PersistentMap<Integer, String> before = map;
      TreeMap<Integer, String> modelBefore = new TreeMap<>(model);
      for (int i = random.nextInt(20); i > 0; i--) {
        int key = random.nextInt(100);
        if (random.nextBoolean()) {
          String value = key + ":" + random.nextInt(2);
          map = map.with(key, value);
          model.put(key, value);
        } else if (random.nextInt(10) == 0) {
          int end = key + random.nextInt(10);
          map = map.withoutRange(key, end);
          model.subMap(key, end).clear();
        } else {
          map = map.without(key);
          model.remove(key);
        }
      }
      List<String> expected = new ArrayList<>();
      for (int key = 0; key < 100; key++) {
        assertThat(map.get(key)).isEqualTo(model.get(key));
        assertThat(keyOf(map.entryAfter(key, true))).isEqualTo(model.ceilingKey(key));
        assertThat(keyOf(map.entryAfter(key, false))).isEqualTo(model.higherKey(key));
        assertThat(keyOf(map.entryBefore(key, true))).isEqualTo(model.floorKey(key));
        assertThat(keyOf(map.entryBefore(key, false))).isEqualTo(model.lowerKey(key));
        if (!Objects.equals(modelBefore.get(key), model.get(key))) {
          expected.add(modelBefore.get(key) + " " + model.get(key));
        }
      }
      List<String> changes = new ArrayList<>();
      before.diff(map, (old, now) -> changes.add(old + " " + now));
      assertThat(changes).isEqualTo(expected);
      assertThat(before.values()).containsExactlyElementsOf(modelBefore.values());
      assertThat(map.valuesFrom(20, key -> key < 60))
          .containsExactlyElementsOf(model.subMap(20, 60).values());
      PersistentMap.Cursor<Integer, String> cursor = map.cursorAfter(round % 100);
      for (int key : model.tailMap(round % 100, false).keySet()) {
        assertThat(keyOf(cursor.next())).isEqualTo(key);
      }
      assertThat(cursor.next()).isNull();
    }
  }

  private static @Nullable Integer keyOf(PersistentMap.@Nullable Entry<Integer, String> entry) {
    return entry == null ? null : entry.key();
  }

  private record Counted(int number, AtomicInteger comparisons) implements Comparable<Counted> {
    @Override
    public int compareTo(Counted other) {
      comparisons.incrementAndGet();
      return Integer.compare(number, other.number);
    }
  }

  @Test
  void aChangeAndItsDiffVisitFewKeys() {
    AtomicInteger comparisons = new AtomicInteger();
    PersistentMap<Counted, Integer> large = PersistentMap.empty(Counted::number);
    for (int i = 0; i < 20_000; i++) {
      large = large.with(new Counted(i, comparisons), i);
    }
    comparisons.set(0);
    PersistentMap<Counted, Integer> changed =
        large.without(new Counted(7_000, comparisons)).with(new Counted(20_000, comparisons), -1);
    List<String> changes = new ArrayList<>();
    large.diff(changed, (old, now) -> changes.add(old + " " + now));
    assertThat(changes).containsExactly("7000 null", "null -1");
    assertThat(comparisons.get()).isLessThan(500);
  }
}
