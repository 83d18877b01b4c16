package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leaseholder that was cut off a moment ago answers by its lease, unless it is told to trust no
/// clock.
class ReadIndexTest {
  private static final Key KEY = new Key(KeyCodec.indexPrefix(StorageId.ungrouped(200), 1));

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void r7AReadWaitsForAQuorum(boolean readIndex) {
    assertThat(isAnsweredAlone(readIndex, (_, begun) -> begun.reads().get(KEY)))
        .isEqualTo(!readIndex);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void r7ATimestampWaitsForAQuorum(boolean readIndex) {
    assertThat(isAnsweredAlone(readIndex, (fresh, _) -> fresh.id())).isEqualTo(!readIndex);
  }

  private static boolean isAnsweredAlone(
      boolean readIndex, BiConsumer<Transaction, Transaction> ask) {
    ScriptedCluster world =
        new ScriptedCluster(readIndex ? Focus.NONE.with(Focus.TinyLimit.READ_INDEX) : Focus.NONE);
    AtomicBoolean answered = new AtomicBoolean();
    AtomicBoolean answeredAlone = new AtomicBoolean();
    world.play(() -> {
      SimulatedMachine holder = holderOfAllLeases(world);
      TransactionCoordinator transactions =
          Objects.requireNonNull(Objects.requireNonNull(holder.sql()).node())
              .services()
              .transactions();
      Transaction begun = transactions.begin(IsolationLevel.SERIALIZABLE, true);
      begun.reads().get(KEY);
      world.cluster().network().isolate(holder.id());
      world.spawn(
          "asker",
          () -> {
            ask.accept(transactions.begin(IsolationLevel.SERIALIZABLE, true), begun);
            answered.set(true);
          });
      world.sleep(Duration.ofMillis(200));
      answeredAlone.set(answered.get());
      world.cluster().network().heal();
      world.sleep(Duration.ofSeconds(2));
    });
    assertThat(answered).isTrue();
    return answeredAlone.get();
  }

  private static SimulatedMachine holderOfAllLeases(ScriptedCluster world) {
    SimulatedMachine holder = world.cluster().oracle();
    while (!holder.replicas().stream().allMatch(ReplicaStatus::isLeaseholder)) {
      for (SimulatedMachine machine : world.cluster().machines()) {
        machine.replicas().forEach(replica -> machine.transfer(replica.descriptor(), holder.id()));
      }
      world.sleep(Duration.ofMillis(100));
    }
    return holder;
  }
}
