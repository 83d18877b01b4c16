package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.IsolationLevel.READ_COMMITTED;
import static io.massifdb.txnlayer.IsolationLevel.SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.TransactionRetryException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Which timestamp a read gets, and when a new one is drawn.
@ExtendWith(InWorld.class)
class TimestampsTest implements InWorld.Inhabited {
  private final World world = new World(5);

  @Override
  public World world() {
    return world;
  }

  @Test
  void theFirstReadDrawsTheIdAndReadsThere() {
    Timestamps timestamps = new Owners(world, SERIALIZABLE).timestamps;
    assertThat(timestamps.idIfBegun()).isNull();
    long before = world.allocations();
    assertThat(timestamps.read()).isEqualTo(timestamps.id().begin());
    assertThat(world.allocations()).isEqualTo(before + 1);
    assertThat(world.registry.isAlive(timestamps.id())).isTrue();
  }

  @Test
  void onlyReadCommittedDrawsASnapshotForEachStatement() {
    for (IsolationLevel isolation : IsolationLevel.values()) {
      Owners owners = new Owners(world, isolation);
      Timestamp first = owners.timestamps.read();
      owners.beginStatement();
      assertThat(owners.timestamps.needsSnapshot()).isEqualTo(isolation == READ_COMMITTED);
      assertThat(owners.timestamps.read().isAfter(first)).isEqualTo(isolation == READ_COMMITTED);
    }
  }

  @Test
  void aStatementKeepsItsSnapshotWhileThePresentAdvances() {
    Timestamps timestamps = new Owners(world, READ_COMMITTED).timestamps;
    Timestamp snapshot = timestamps.read();
    timestamps.advancePresent();
    Timestamp present = world.allocate();
    timestamps.atPresent(() -> {
      timestamps.advancePresent(present);
      return null;
    });
    assertThat(timestamps.read()).isEqualTo(snapshot);
    assertThat(timestamps.atPresent(timestamps::read)).isEqualTo(present);
    assertThat(timestamps.moves()).isEqualTo(2);
    timestamps.releaseKept();
    assertThat(timestamps.read()).isEqualTo(present);
  }

  @Test
  void aFixedTimestampOverridesAllOthersAndLeavesNoTrace() {
    Owners owners = new Owners(world, READ_COMMITTED);
    Timestamps timestamps = owners.timestamps;
    Timestamp own = timestamps.read();
    Timestamp fixed = world.allocate();
    timestamps.readingAt(
        fixed,
        () -> {
          owners.beginStatement();
          assertThat(timestamps.read()).isEqualTo(fixed);
          assertThat(timestamps.atPresent(timestamps::read)).isEqualTo(fixed);
        });
    assertThat(timestamps.read()).isEqualTo(own);
  }

  @Test
  void theLastHeaderDrawsNoSnapshot() {
    Owners owners = new Owners(world, READ_COMMITTED);
    Timestamp last = owners.timestamps.read();
    owners.beginStatement();
    assertThat(owners.timestamps.lastHeader(null).readTimestamp()).isEqualTo(last);
    assertThat(owners.timestamps.needsSnapshot()).isTrue();
  }

  @Test
  void nothingIsReadAtTheLimit() {
    Timestamps timestamps = new Owners(world, SERIALIZABLE).timestamps;
    Timestamp snapshot = timestamps.read();
    Timestamp limit = world.allocate();
    timestamps.limitTo(() -> limit);
    assertThatThrownBy(() -> timestamps.moveTo(limit))
        .isInstanceOf(TransactionRetryException.class);
    assertThat(timestamps.read()).isEqualTo(snapshot);
  }

  /// The read that brought the id may hold a lock, which only a header with that id releases.
  @Test
  void aBeginBeyondTheLimitStillGivesTheId() {
    Timestamps timestamps = new Owners(world, SERIALIZABLE).timestamps;
    Timestamp begin = world.allocate();
    timestamps.limitTo(() -> begin);
    assertThatThrownBy(() -> timestamps.begin(begin)).isInstanceOf(TransactionRetryException.class);
    assertThat(timestamps.idIfBegun()).isEqualTo(new TransactionId(begin));
  }
}
