package io.massifdb.rangestore.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LatchTableTest {
  private static final int MANY = 200_000;

  /// Comparing each key with each span would take minutes, and bisection takes a tenth of a second.
  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void manyKeysPassBetweenTheManySpansOfARefresh() {
    LatchTable table = new LatchTable();
    LatchTable.Latches refresh =
        table.acquire(each(n -> LatchSpan.read(new KeySpan(key(3 * n), key(3 * n + 2)))));

    assertThat(table.acquire(each(n -> LatchSpan.write(key(3 * n + 2)))).isGranted()).isTrue();
    LatchTable.Latches inside = table.acquire(List.of(LatchSpan.write(key(3 * 1234 + 1))));
    assertThat(inside.isGranted()).isFalse();
    assertThat(table.release(refresh)).containsExactly(inside);
  }

  private static List<LatchSpan> each(IntFunction<LatchSpan> latch) {
    return IntStream.range(0, MANY).mapToObj(latch).toList().reversed();
  }

  private static Key key(int number) {
    return new Key(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }
}
