package io.massifdb.jdbc.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static int[] fill(int nodes, int connections, int together) {
    int[] counts = new int[nodes];
    for (int total = 1; total <= connections; total++) {
      counts[Shares.firstBelow(counts, total, together)]++;
    }
    return counts;
  }

  @Test
  void connectionsGoAroundInGroups() {
    assertThat(fill(3, 10, 32)).containsExactly(10, 0, 0);
    assertThat(fill(3, 100, 32)).containsExactly(36, 32, 32);
    assertThat(fill(3, 10, 1)).containsExactly(4, 3, 3);
    assertThat(fill(3, 10, Integer.MAX_VALUE)).containsExactly(10, 0, 0);
  }

  @Test
  void aNodeThatIsBackIsBelowItsShare() {
    int[] counts = {5, 0, 4};
    assertThat(Shares.firstBelow(counts, Arrays.stream(counts).sum(), 1)).isEqualTo(1);
    assertThat(Shares.firstBelow(new int[] {3, 3, 3}, 9, 1)).isEqualTo(-1);
  }
}
