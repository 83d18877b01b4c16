package io.massifdb.rangestore.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SplitFinderTest {
  private static final long WINDOW = 3_000_000_000L;

  private final SplitFinder finder = new SplitFinder(key -> key);
  private final Random random = new Random(1);
  private int tail;

  private static Key key(int number) {
    return Key.of(5, number >> 16, (number >> 8) & 0xFF, number & 0xFF);
  }

  private static List<Request> batch(int... keys) {
    return Arrays.stream(keys).<Request>mapToObj(number -> new Request.Get(key(number))).toList();
  }

  /// The keys that are offered in a thousand windows. Batches of several keys are writes.
  private List<Key> offered(boolean hot, Supplier<List<Request>> batches) {
    List<Key> keys = new ArrayList<>();
    for (int window = 0; window < 1_000; window++) {
      Optional.ofNullable(finder.look(hot, window * WINDOW)).ifPresent(keys::add);
      for (int i = 0; i < 150; i++) {
        List<Request> batch = batches.get();
        finder.sample(batch, batch.size() > 1);
      }
    }
    return keys;
  }

  @Test
  void theKeyDividesTheLoadAndNotTheRows() {
    assertThat(offered(true, () -> batch(random.nextInt(random.nextInt(10) == 0 ? 100_000 : 100))))
        .hasSizeGreaterThan(900)
        .allSatisfy(key -> assertThat(key).isBetween(key(20), key(90)));
  }

  @Test
  void aColdRangeHasNone() {
    assertThat(offered(false, () -> batch(random.nextInt(100)))).isEmpty();
  }

  @Test
  void oneHotKeyHasNone() {
    assertThat(offered(true, () -> batch(random.nextInt(10) == 0 ? random.nextInt(100) : 50)))
        .isEmpty();
  }

  @Test
  void aMovingTailHasNone() {
    assertThat(offered(true, () -> batch(tail++ + random.nextInt(20)))).isEmpty();
  }

  @Test
  void transfersBetweenRandomRowsStayCommitsOfOneRange() {
    assertThat(
            offered(
                true,
                () ->
                    random.nextInt(3) == 0
                        ? batch(random.nextInt(1000), random.nextInt(1000))
                        : batch(random.nextInt(1000))))
        .isEmpty();
  }

  @Test
  void writesOfNeighboursCanBeDivided() {
    assertThat(
            offered(
                true,
                () -> {
                  int first = random.nextInt(1000);
                  return batch(first, first + 3);
                }))
        .isNotEmpty();
  }
}
