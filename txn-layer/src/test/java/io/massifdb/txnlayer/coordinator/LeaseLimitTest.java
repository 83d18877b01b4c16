package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionRetryException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Nothing is read at or above the end of the lease on which a transaction relies.
@ExtendWith(InWorld.class)
class LeaseLimitTest implements InWorld.Inhabited {
  private final World world = new World(11, TransactionLimits.DEFAULT.withBuffer(100));
  private final AtomicReference<Timestamp> end = new AtomicReference<>(Timestamp.MAX);

  @Override
  public World world() {
    return world;
  }

  private Transaction begin(IsolationLevel isolation, boolean readOnly) {
    Transaction transaction = world.transactions.begin(isolation, readOnly);
    transaction.limitTo(end::get);
    return transaction;
  }

  private static void assertEnded(Runnable use) {
    assertThatThrownBy(use::run)
        .isInstanceOf(TransactionRetryException.class)
        .hasMessageContaining("lease");
  }

  @Test
  void aReaderThatBeginsAtHomeAfterTheEndIsRefused() {
    world.write("a", "1");
    end.set(world.allocate());
    Transaction reader = begin(IsolationLevel.SERIALIZABLE, false);
    assertEnded(() -> reader.reads().get(key("a")));
  }

  @Test
  void aReaderWhoseRangeAllocatesItsBeginAfterTheEndIsRefused() {
    world.write("a", "1");
    assertThat(world.read("a")).isEqualTo("1");
    world.forgetWhereTheOracleIs();
    end.set(world.allocate());
    Transaction reader = begin(IsolationLevel.SERIALIZABLE, true);
    assertEnded(() -> reader.reads().get(key("a")));
    reader.rollback();
    assertThat(world.registry.size()).isZero();
  }

  /// Seed 301753 of the simulation: the rollback failed, and with it the statement as XX000.
  @Test
  void aWriterWhoseBufferIsFullAfterTheEndIsRefusedAndRollsBack() {
    end.set(world.allocate());
    Transaction writer = begin(IsolationLevel.SERIALIZABLE, false);
    assertEnded(() -> writer.writes().put(key("a"), new byte[200], null));
    writer.rollback();
    assertThat(world.registry.size()).isZero();
  }

  @Test
  void aSnapshotFromBeforeTheEndIsReadAfterIt() {
    world.write("a", "1");
    world.write("b", "1");
    Transaction reader = begin(IsolationLevel.SERIALIZABLE, true);
    assertThat(text(reader.reads().get(key("a")))).isEqualTo("1");
    end.set(world.allocate());
    world.write("b", "2");
    assertThat(text(reader.reads().get(key("b")))).isEqualTo("1");
  }

  @Test
  void aStatementThatNeedsANewSnapshotAfterTheEndIsRefused() {
    world.write("a", "1");
    Transaction reader = begin(IsolationLevel.READ_COMMITTED, true);
    reader.statements().begin();
    assertThat(text(reader.reads().get(key("a")))).isEqualTo("1");
    end.set(world.allocate());
    reader.statements().begin();
    assertEnded(() -> reader.reads().get(key("a")));
  }
}
