package io.massifdb.rangestore.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import org.junit.jupiter.api.Test;

/// Who sends nearly all requests to a range.
class RequestOriginsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final NodeId FIRST = new NodeId(1);
  private static final NodeId OTHER = new NodeId(2);

  private final RequestOrigins origins = new RequestOrigins(0);

  private void note(NodeId gateway, int times) {
    for (int i = 0; i < times; i++) {
      origins.note(gateway);
    }
  }

  @Test
  void whoSendsNineOfTenIsNamed() {
    note(FIRST, 950);
    note(OTHER, 50);
    assertThat(origins.most(3 * SECOND)).isEqualTo(FIRST);
  }

  @Test
  void nobodyIsWhereSeveralSend() {
    note(FIRST, 800);
    note(OTHER, 200);
    assertThat(origins.most(3 * SECOND)).isNull();
  }

  @Test
  void fewRequestsSayNothing() {
    note(FIRST, 299);
    assertThat(origins.most(3 * SECOND)).isNull();
  }

  @Test
  void theAnswerStandsUntilThereIsANewOne() {
    note(FIRST, 500);
    assertThat(origins.most(3 * SECOND)).isEqualTo(FIRST);
    note(OTHER, 500);
    assertThat(origins.most(5 * SECOND)).isEqualTo(FIRST);
    assertThat(origins.most(6 * SECOND)).isEqualTo(OTHER);
    assertThat(origins.most(9 * SECOND)).isNull();
  }
}
