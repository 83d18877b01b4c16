package io.massifdb.rangestore;

import static io.massifdb.rangestore.VoterChangeWorld.TABLES;
import static io.massifdb.rangestore.VoterChangeWorld.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A store frees the memory of old reads, whether or not it still holds the lease.
class OldReadsTest {
  private static final int READS = 400;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oldReadsLeaveTheTimestampCache(boolean leaseMoves) {
    VoterChangeWorld w = new VoterChangeWorld(1, 4);
    int holder = w.leaseholder(TABLES);
    Store store = w.node(holder).store;
    for (int i = 0; i < READS; i++) {
      w.world.read("k" + i);
    }
    assertThat(store.timestampCacheEntries()).isGreaterThanOrEqualTo(READS);
    if (leaseMoves) {
      assertThat(w.ask(new Request.TransferLease(key(), new NodeId(holder == 4 ? 3 : 4))))
          .isEqualTo(new Answer.Done());
    }

    w.world.timeline.runFor(Duration.ofSeconds(21));

    assertThat(store.timestampCacheEntries()).isZero();
  }
}
