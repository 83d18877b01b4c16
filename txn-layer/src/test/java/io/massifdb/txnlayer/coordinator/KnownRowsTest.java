package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.IsolationLevel.READ_COMMITTED;
import static io.massifdb.txnlayer.IsolationLevel.REPEATABLE_READ;
import static io.massifdb.txnlayer.IsolationLevel.SERIALIZABLE;
import static io.massifdb.txnlayer.coordinator.World.bytes;
import static io.massifdb.txnlayer.coordinator.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The rule of validity, for each way in which the gateway comes to know a row.
@ExtendWith(InWorld.class)
class KnownRowsTest implements InWorld.Inhabited {
  private static final Key ROW = key("row");

  private final World world = new World(5);

  @Override
  public World world() {
    return world;
  }

  private enum Kind {
    LOCKED,
    FOUND,
    BEHIND_INDEX,
    AHEAD
  }

  private Owners knowingTheRow(IsolationLevel isolation) {
    Owners owners = new Owners(world, isolation);
    learn(owners);
    return owners;
  }

  private static void learn(Owners owners) {
    KnownRows known = owners.known;
    known.keepLocked(ROW, bytes("1"), LockStrength.SHARED, owners.timestamps.read());
    known.keepFound(ROW);
    known.keepBehindIndex(List.of(new KeyValue(ROW, bytes("1"))));
    known.readAheadAt(owners.timestamps.read());
    known.keepAhead(ROW, LockStrength.NONE, new Answer.Value(bytes("1"), Timestamp.ZERO));
  }

  private static List<Kind> knownAs(Owners owners) {
    KnownRows known = owners.known;
    return Arrays.stream(Kind.values())
        .filter(kind ->
            switch (kind) {
              case LOCKED -> known.locked(ROW, LockStrength.NONE) != null;
              case FOUND -> known.exists(ROW);
              case BEHIND_INDEX -> known.takeBehindIndex().containsKey(ROW);
              case AHEAD -> known.areAheadValid() && known.ahead(ROW, LockStrength.NONE) != null;
            })
        .toList();
  }

  @Test
  void aRowIsKnownAtTheTimestampOfItsRead() {
    for (IsolationLevel isolation : IsolationLevel.values()) {
      assertThat(knownAs(knowingTheRow(isolation))).containsExactly(Kind.values());
    }
  }

  @Test
  void noRowIsKnownAtAnotherTimestamp() {
    Owners next = knowingTheRow(READ_COMMITTED);
    next.beginStatement();
    assertThat(knownAs(next)).isEmpty();

    Owners present = knowingTheRow(READ_COMMITTED);
    present.timestamps.advancePresent();
    assertThat(present.timestamps.atPresent(() -> knownAs(present))).isEmpty();

    Owners checking = knowingTheRow(REPEATABLE_READ);
    checking.timestamps.readingAt(world.allocate(), () -> assertThat(knownAs(checking)).isEmpty());
  }

  @Test
  void aStatementThatKeepsItsSnapshotKeepsItsRows() {
    Owners owners = knowingTheRow(READ_COMMITTED);
    owners.timestamps.advancePresent();
    assertThat(knownAs(owners)).containsExactly(Kind.values());
  }

  @Test
  void onlyRowsWhoseReadsWereRecordedFollowARefresh() {
    Owners owners = knowingTheRow(SERIALIZABLE);
    Timestamp fresh = world.allocate();
    owners.known.validatedAt(fresh);
    owners.timestamps.moveTo(fresh);
    assertThat(knownAs(owners)).containsExactly(Kind.LOCKED, Kind.FOUND);
  }

  @Test
  void noRowIsKnownAfterAFlushOfItsKey() {
    for (IsolationLevel isolation : IsolationLevel.values()) {
      Owners owners = knowingTheRow(isolation);
      owners.flush("row");
      assertThat(knownAs(owners)).isEmpty();
      owners.writes.abandon();
    }
  }

  @Test
  void onlyAFoundRowOutlastsAFlushOfAnotherKey() {
    Owners owners = knowingTheRow(SERIALIZABLE);
    owners.flush("other");
    assertThat(knownAs(owners)).containsExactly(Kind.FOUND);
  }

  @Test
  void onlyAReadAheadSeesEarlierFlushes() {
    Owners owners = new Owners(world, SERIALIZABLE);
    owners.flush("row");
    learn(owners);
    assertThat(knownAs(owners)).containsExactly(Kind.AHEAD);
  }

  @Test
  void aRowDoesNotStandInForAStrongerLock() {
    KnownRows known = knowingTheRow(SERIALIZABLE).known;
    assertThat(known.locked(ROW, LockStrength.SHARED)).isNotNull();
    assertThat(known.locked(ROW, LockStrength.EXCLUSIVE)).isNull();
    assertThat(known.ahead(ROW, LockStrength.KEY_SHARED)).isNull();
  }

  @Test
  void theRowsBehindAnIndexServeOneLookup() {
    KnownRows known = knowingTheRow(SERIALIZABLE).known;
    assertThat(known.takeBehindIndex()).containsOnlyKeys(ROW);
    assertThat(known.takeBehindIndex()).isEmpty();
  }

  @Test
  void onlyUnusedAnswersAreFetchedAgain() {
    KnownRows known = knowingTheRow(SERIALIZABLE).known;
    known.keepAhead(key("unused"), LockStrength.SHARED, new Answer.Value(null, Timestamp.ZERO));
    known.useAhead(ROW);
    assertThat(known.dropAhead()).isEqualTo(Map.of(key("unused"), LockStrength.SHARED));
  }
}
