package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A refresh walks the rows of an index only if the index was written since the read. Here the
/// first letter of a key names its index.
class RefreshCostTest {
  private static final KeySpan INDEX_A = new KeySpan(key("a"), key("b"));

  private final ReplicaHarness harness = new ReplicaHarness();
  private Client reader;

  @BeforeEach
  void load() {
    for (int row = 100; row < 200; row++) {
      harness.write("a" + row, "old");
    }
    reader = harness.begin();
  }

  private Answer refresh(KeySpan span) {
    return reader.send(new Request.Refresh(span, reader.s, harness.allocate())).getFirst();
  }

  @Test
  void aWriteToAnotherIndexCostsNoIterator() {
    harness.write("b1", "new");
    long before = harness.iterators.get();
    assertThat(refresh(INDEX_A)).isEqualTo(new Answer.Done());
    assertThat(harness.iterators.get()).isEqualTo(before);
  }

  @Test
  void aWriteToTheIndexMattersOnlyInTheSpan() {
    harness.write("a150", "new");
    long before = harness.iterators.get();
    assertThat(refresh(new KeySpan(key("a"), key("a150")))).isEqualTo(new Answer.Done());
    assertThat(harness.iterators.get()).isGreaterThan(before);
    assertThat(refresh(INDEX_A)).isInstanceOf(Answer.Refused.class);
  }

  @Test
  void aSpanOfSeveralIndexesSeesAWriteToEach() {
    harness.write("b1", "new");
    assertThat(refresh(new KeySpan(key("a"), key("c")))).isInstanceOf(Answer.Refused.class);
    assertThat(refresh(new KeySpan(key(""), key("c")))).isInstanceOf(Answer.Refused.class);
  }

  @Test
  void anIntentInAnUnwrittenIndexIsStillFound() {
    Client writer = harness.begin();
    Request.Put put = writer.put("a150", "new");
    writer.stage(List.of(put), put);
    assertThat(refresh(INDEX_A)).isInstanceOf(Answer.Refused.class);
  }
}
