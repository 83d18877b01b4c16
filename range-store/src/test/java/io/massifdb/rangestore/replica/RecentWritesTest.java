package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.caches.VersionChange;
import io.massifdb.rangestore.lease.RecentWrites;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentWritesTest {
  private static Timestamp at(long value) {
    return new Timestamp(value);
  }

  private static List<VersionChange> version(Key key, long at) {
    return List.of(new VersionChange(key, at(at), ByteBuffer.allocate(1)));
  }

  @Test
  void aBoundIsNeverTooLow() {
    RecentWrites writes = new RecentWrites(at(10), null);
    Map<Key, Long> newest = new HashMap<>();
    Random random = new Random(3);
    for (int i = 0; i < 5_000; i++) {
      Key key = key("k" + random.nextInt(2_000));
      long present = newest.getOrDefault(key, 10L);
      assertThat(writes.isUnwrittenSince(key, at(present))).isFalse();
      long written = 11L + random.nextInt(100_000);
      writes.changed(version(key, written));
      newest.merge(key, written, Math::max);
    }
  }

  @Test
  void mostRowsAreKnownToBeOld() {
    RecentWrites writes = new RecentWrites(at(10), null);
    for (int i = 0; i < 20; i++) {
      writes.changed(version(key("k" + i), 50));
    }
    long old = 0;
    for (int i = 100; i < 1_100; i++) {
      old += writes.isUnwrittenSince(key("k" + i), at(40)) ? 1 : 0;
    }
    assertThat(old).isGreaterThan(900);
    writes.replaced(KeySpan.ALL, at(45));
    assertThat(writes.isUnwrittenSince(key("k500"), at(40))).isFalse();
  }

  @Test
  void onlyATransactionThatBeganAfterAllRecordsCertainlyHasNone() {
    RecentWrites writes = new RecentWrites(at(10), null);
    assertThat(firstWithoutRecord(writes)).as("earlier leases").isEqualTo(11);
    writes.changed(version(key("a"), 90));
    assertThat(firstWithoutRecord(writes)).as("a commit in one phase").isEqualTo(11);
    writes.recorded(at(30));
    writes.recorded(at(20));
    assertThat(firstWithoutRecord(writes)).as("records").isEqualTo(31);
    writes.replaced(new KeySpan(key("m"), key("z")), at(40));
    assertThat(firstWithoutRecord(writes)).as("a merge").isEqualTo(41);
  }

  private static long firstWithoutRecord(RecentWrites writes) {
    long begin = 1;
    while (!writes.hasNoRecord(key("a"), new TransactionId(at(begin)))) {
      begin++;
    }
    return begin;
  }

  /// A version that came by the resolution of an intent counts as one that was committed at once.
  @Test
  void aResolvedIntentIsANewerVersion() {
    ReplicaHarness h = new ReplicaHarness();
    h.write("a", "1");
    Client late = h.begin();
    Client other = h.begin();
    Request.Put put = other.put("a", "2");
    other.stage(List.of(put), put);
    h.at(key("a")).settler().resolveKeys(other.id, List.of(key("a")), other.s);
    CommitForm commit = new CommitForm.OnePhase(List.of(), false, ReplicaHarness.NEVER);
    assertThat(late.batch(commit, late.put("a", "3", late.s)).getFirst())
        .isInstanceOfSatisfying(
            Answer.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Answer.Reason.CONFLICT));
  }
}
