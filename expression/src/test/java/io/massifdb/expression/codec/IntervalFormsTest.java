package io.massifdb.expression.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The finite intervals whose parts PostgreSQL takes for infinities keep their bytes and their
/// meaning, and the infinities have other bytes.
class IntervalFormsTest {
  private static final Interval GREATEST =
      new Interval(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);
  private static final Interval LEAST =
      new Interval(Integer.MIN_VALUE, Integer.MIN_VALUE, Long.MIN_VALUE);
  private static final List<Interval> ASCENDING =
      List.of(Interval.NEGATIVE_INFINITY, LEAST, Interval.ZERO, GREATEST, Interval.INFINITY);

  @Test
  void theVersionOfARowSaysWhatExtremePartsMean() {
    RowLayout layout = layout(SqlType.INTERVAL);
    assertThat(HexFormat.of().formatHex(RowCodec.encode(layout, List.of(GREATEST))))
        .isEqualTo("010100" + "7fffffff7fffffff7fffffffffffffff");
    assertThat(HexFormat.of().formatHex(RowCodec.encode(layout, List.of(Interval.INFINITY))))
        .isEqualTo("050100" + "7fffffff7fffffff7fffffffffffffff");
    for (Interval interval : ASCENDING) {
      assertThat(RowCodec.decode(layout, RowCodec.encode(layout, List.of(interval))))
          .containsExactly(interval);
    }
  }

  @Test
  void anArrayHoldsBothKinds() {
    RowLayout layout = layout(SqlType.array(SqlType.INTERVAL));
    ArrayValue all = ArrayValue.of(SqlType.INTERVAL, List.copyOf(ASCENDING));
    assertThat(RowCodec.decode(layout, RowCodec.encode(layout, List.of(all)))).containsExactly(all);
  }

  @Test
  void theInfinitiesLieBeyondThem() {
    assertThat(ASCENDING).isSorted();
    KeyColumn column = new KeyColumn(SqlType.INTERVAL, false, false);
    assertThat(ASCENDING)
        .map(it -> HexFormat.of().formatHex(new KeyWriter().write(it, column).toBytes()))
        .isSorted()
        .doesNotHaveDuplicates()
        .endsWith("01" + "ffffffffffffffff" + "8000000000000000");
  }

  @Test
  void formsThatCannotTellThemApartAreRefused() {
    RowLayout pair = layout(SqlType.INTERVAL, SqlType.INTERVAL);
    assertThatThrownBy(() -> RowCodec.encode(pair, List.of(LEAST, Interval.INFINITY)))
        .hasMessageContaining("interval out of range");
    assertThatThrownBy(() -> BinaryFormat.encode(GREATEST, SqlType.INTERVAL))
        .hasMessageContaining("interval out of range");
  }

  private static RowLayout layout(SqlType... types) {
    return new RowLayout(
        IntStream.range(0, types.length)
            .mapToObj(i -> new RowColumn(i + 1, types[i], null))
            .toList());
  }
}
