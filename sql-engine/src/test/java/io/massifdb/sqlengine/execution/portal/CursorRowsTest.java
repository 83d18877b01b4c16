package io.massifdb.sqlengine.execution.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.testkit.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The positions are PostgreSQL's. The cursor has the rows 1, 2 and 3.
class CursorRowsTest {
  private CursorRows cursor;

  static CursorRows threeRows(MemoryPool pool) throws IOException {
    CursorRows rows =
        new CursorRows(
            List.of(new Column("n", 0, 0, SqlType.INT8, (short) 0)),
            new SessionMemory(pool, () -> Long.MAX_VALUE),
            SpillSpace.open(new SimulatedDisk(), SpillSpace.DEFAULT_LIMIT_BYTES));
    for (long n = 1; n <= 3; n++) {
      rows.append(new Object[] {n});
    }
    return rows;
  }

  @BeforeEach
  void open() throws IOException {
    cursor = threeRows(new MemoryPool(Long.MAX_VALUE));
  }

  @Test
  void aFetchGoesOnWhereTheLastOneEnded() {
    assertThat(fetch("forward", 2)).containsExactly(1L, 2L);
    assertThat(fetch("forward", 2)).containsExactly(3L);
    assertThat(fetch("forward", 2)).isEmpty();
  }

  @Test
  void aCursorStopsOneStepBeyondEitherEnd() {
    assertThat(fetch("absolute", 100)).isEmpty();
    assertThat(fetch("backward", 100)).containsExactly(3L, 2L, 1L);
    assertThat(fetch("relative", -100)).isEmpty();
    assertThat(fetch("forward", 1)).containsExactly(1L);
  }

  @Test
  void aCountOfZeroRepeatsTheCurrentRow() {
    assertThat(fetch("forward", 0)).isEmpty();
    assertThat(fetch("absolute", 2)).containsExactly(2L);
    assertThat(fetch("forward", 0)).containsExactly(2L);
    assertThat(fetch("relative", 0)).containsExactly(2L);
  }

  @Test
  void negativeCountsGoBackwardOrFromTheEnd() {
    assertThat(fetch("absolute", -1)).containsExactly(3L);
    assertThat(fetch("forward", -2)).containsExactly(2L, 1L);
    assertThat(fetch("absolute", -4)).isEmpty();
  }

  @Test
  void aMoveCountsTheRowsThatItPasses() {
    assertThat(cursor.fetch("forward", 100, null)).isEqualTo(3);
    assertThat(fetch("backward", 1)).containsExactly(3L);
  }

  private List<Object> fetch(String direction, long count) {
    List<Object> found = new ArrayList<>();
    assertThat(cursor.fetch(direction, count, row -> found.add(row[0]))).isEqualTo(found.size());
    return found;
  }
}
