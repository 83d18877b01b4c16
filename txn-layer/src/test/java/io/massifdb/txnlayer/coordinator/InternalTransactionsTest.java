package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.IsolationLevel.SERIALIZABLE;
import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.task.Backoff;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionRetryException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(InWorld.class)
class InternalTransactionsTest implements InWorld.Inhabited {
  private final RuntimeException conflict = new TransactionRetryException("conflict");
  private final RuntimeException stopped = new TransactionCancelledException("stopped");
  private final Retries thrice =
      new Retries(
          3,
          TransactionRetryException.class::isInstance,
          Backoff.constant("test", Duration.ofSeconds(1)),
          () -> {
            throw stopped;
          });

  private final World world = new World(11, TransactionLimits.DEFAULT);
  private int attempts;

  @Override
  public World world() {
    return world;
  }

  private int put(Transaction writer) {
    writer.writes().put(key("a"), bytes("attempt " + ++attempts), null);
    return attempts;
  }

  /// Runs work that calls `failing` in its first attempts, and commits in the next.
  private int commitAfter(int failures, Runnable failing) {
    return world.transactions.run(
        SERIALIZABLE,
        false,
        thrice,
        writer -> {
          if (put(writer) <= failures) {
            failing.run();
          }
          writer.commit();
          return attempts;
        });
  }

  private void conflict() {
    throw conflict;
  }

  @Test
  void onlyCommittedWorkLasts() {
    assertThat(world.transactions.write(this::put)).isOne();
    assertThat(world.transactions.run(SERIALIZABLE, false, Retries.NONE, this::put)).isEqualTo(2);
    assertThat(world.read("a")).isEqualTo("attempt 1");
  }

  @Test
  void aConflictIsRepeatedAfterAPause() {
    long began = world.clock.wallMillis();
    assertThat(commitAfter(2, this::conflict)).isEqualTo(3);
    assertThat(world.clock.wallMillis() - began).isBetween(2_000L, 2_999L);
    assertThat(world.read("a")).isEqualTo("attempt 3");
  }

  @Test
  void theLastFailureIsThrownAndNoTransactionStays() {
    assertThatThrownBy(() -> commitAfter(3, this::conflict)).isSameAs(conflict);
    assertThat(attempts).isEqualTo(3);
    assertThat(world.registry.size()).isZero();
    assertThat(world.read("a")).isNull();
  }

  @Test
  void anotherFailureIsNotRepeated() {
    Runnable cancelled =
        () -> {
          throw stopped;
        };
    assertThatThrownBy(() -> commitAfter(1, cancelled)).isSameAs(stopped);
    assertThat(attempts).isOne();
  }

  @Test
  void anInterruptedPauseCanEndTheAttempts() {
    Runnable interrupted =
        () -> {
          Thread.currentThread().interrupt();
          conflict();
        };
    assertThatThrownBy(() -> commitAfter(1, interrupted)).isSameAs(stopped);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(attempts).isOne();
  }
}
