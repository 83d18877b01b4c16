package io.massifdb.rangestore;

import static io.massifdb.rangestore.VoterChangeWorld.TABLES;
import static io.massifdb.rangestore.VoterChangeWorld.change;
import static io.massifdb.rangestore.VoterChangeWorld.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A request to move a lease to a replica that cannot take it must not interrupt the range.
class LeaseTransferTest {
  private final VoterChangeWorld w = new VoterChangeWorld(1, 4);
  private final int holder = w.leaseholder(TABLES);
  private final int target = holder == 4 ? 3 : 4;
  private final Request transfer = new Request.TransferLease(key(), new NodeId(target));

  /// An idle range sleeps, so its leader takes the dead replica for one that is up to date.
  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void theLeaseStaysWhileItsTargetIsDown(int idleSeconds) {
    w.world.timeline.runFor(Duration.ofSeconds(idleSeconds));
    w.crash(target);
    assertThatTheLeaseStays();

    w.start(target);
    assertThatTheLeaseMoves();
  }

  @Test
  void theLeaseStaysWhileItsTargetIsBehind() {
    StoreWorld.Node slow = w.node(target);
    AtomicBoolean isSlow = new AtomicBoolean(true);
    slow.disk.beforeSync(() -> {
      try {
        slow.clock.sleep(Duration.ofMillis(isSlow.get() ? 900 : 0));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
    assertThatTheLeaseStays();

    isSlow.set(false);
    assertThatTheLeaseMoves();
  }

  @Test
  void aLeaseholderThatIsRemovedServesUntilItsSuccessorIsUp() {
    Store store = w.node(holder).store;
    OptionalLong term = store.leaseTerm(TABLES);
    w.crash(target);
    assertThat(w.ask(change(key(), List.of(2, 3, 4), List.of(target))))
        .isInstanceOf(Answer.Refused.class);
    assertThat(store.leaseTerm(TABLES)).isPresent().isEqualTo(term);

    w.start(target);
    w.move(key(), List.of(2, 3, 4), List.of(target));
    w.settles(TABLES, target);
  }

  private void assertThatTheLeaseStays() {
    Store store = w.node(holder).store;
    OptionalLong term = store.leaseTerm(TABLES);
    BatchRequest batch =
        new BatchRequest(TABLES, w.descriptor(TABLES).epoch(), null, List.of(transfer), 3_000);
    BatchResult result = w.world.run(() -> store.execute(batch));
    assertThat(store.leaseTerm(TABLES)).isPresent().isEqualTo(term);
    assertThat(result)
        .isEqualTo(new BatchResult.Unavailable("n" + target + " has not caught up with the range"));
    w.serves("2");
  }

  private void assertThatTheLeaseMoves() {
    assertThat(w.ask(transfer)).isEqualTo(new Answer.Done());
    assertThat(w.leaseholder(TABLES)).isEqualTo(target);
    w.serves("2+");
  }
}
