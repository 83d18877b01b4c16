package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.txnlayer.oracle.IssuedTimestamps;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// When the oracle should move to another node.
class OracleDemandTest {
  private static final NodeId SECOND = new NodeId(2);
  private static final NodeId THIRD = new NodeId(3);

  private final OracleDemand demand = new OracleDemand();
  private final Map<NodeId, Long> elsewhere = new HashMap<>();
  private long here;
  private long seconds;

  /// Three seconds pass in which so many are allocated.
  private @Nullable NodeId after(long issuedHere, long bySecond, long byThird) {
    seconds += 3;
    here += issuedHere;
    elsewhere.merge(SECOND, bySecond, Long::sum);
    elsewhere.merge(THIRD, byThird, Long::sum);
    return demand.sample(new IssuedTimestamps(here, elsewhere), seconds * 1_000_000_000);
  }

  @Test
  void aNodeIsChosenIfItAllocatesClearlyMoreTwiceInARow() {
    assertThat(after(1_000, 5_000, 0)).isNull();
    assertThat(after(1_000, 5_000, 100)).isEqualTo(SECOND);
  }

  @Test
  void aMomentDoesNotCount() {
    assertThat(after(1_000, 5_000, 0)).isNull();
    assertThat(after(1_000, 0, 5_000)).isNull();
    assertThat(after(1_000, 5_000, 0)).isNull();
    assertThat(after(4_500, 5_000, 0)).isNull();
  }

  @Test
  void fewAllocationsAreNotWorthAMove() {
    assertThat(after(0, 290, 0)).isNull();
    assertThat(after(0, 290, 0)).isNull();
    assertThat(after(0, 310, 0)).isNull();
    assertThat(after(0, 310, 0)).isEqualTo(SECOND);
  }
}
