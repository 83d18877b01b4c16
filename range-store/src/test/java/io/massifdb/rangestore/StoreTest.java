package io.massifdb.rangestore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Whole stores over the Raft loop, in virtual time.
class StoreTest extends StoreWorld {
  StoreTest() {
    super(7);
  }

  @Test
  void oneNodeServesSurvivesACrashAndStartsAgain() {
    List<RangeDescriptor> ranges = cluster(1);
    assertThat(write("a", "1")).isInstanceOf(Answer.Committed.class);
    assertThat(read("a")).isEqualTo("1");
    nodes.getFirst().crash();
    nodes.getFirst().start(ranges);
    assertThat(read("a")).isEqualTo("1");
    assertThat(write("a", "2")).isInstanceOf(Answer.Committed.class);
    assertThat(read("a")).isEqualTo("2");
  }

  /// Item 18 of the checklist of consensus: who forgot its votes must not vote again.
  @Test
  void aStoreWithoutItsLogDoesNotStart() throws IOException {
    List<RangeDescriptor> ranges = cluster(1);
    Node node = nodes.getFirst();
    node.crash();
    for (String name : node.disk.list("raft")) {
      node.disk.delete("raft/" + name);
    }
    assertThatThrownBy(() -> node.start(ranges)).hasStackTraceContaining("the Raft log is missing");
  }

  @Test
  void threeNodesGoOnWithoutOne() {
    cluster(3);
    assertThat(write("a", "1")).isInstanceOf(Answer.Committed.class);
    Node leaseholder =
        nodes.stream()
            .filter(node -> node.store != null && node.store.leaseTerm(new RangeId(4)).isPresent())
            .findFirst()
            .orElseThrow();
    int gone = nodes.indexOf(leaseholder);
    if (gone == 0) {
      // The clients of this test run on the first node's threads: let it stay.
      gone = 1;
    }
    nodes.get(gone).crash();
    assertThat(read("a")).isEqualTo("1");
    assertThat(write("a", "2")).isInstanceOf(Answer.Committed.class);
    assertThat(read("a")).isEqualTo("2");
  }

  @Test
  void aLoadSplitsAheadOfItselfAndKeepsTheStatisticsExact() {
    cluster(1);
    ingest(0);
    ingest(1);
    ingest(2);
    timeline.runFor(Duration.ofSeconds(5)); // the range is counted
    for (int batch = 3; batch < 24; batch++) {
      ingest(batch);
      for (ReplicaStatus status : nodes.getFirst().store.replicas()) {
        KeySpan span = status.descriptor().span();
        assertThat(status.bytes())
            .isEqualTo(StatisticsScan.count(nodes.getFirst().engine, span).totalBytes());
      }
    }
    assertThat(descriptors().stream().map(range -> range.span().start()))
        .endsWith(key("08.0"), key("16.0"));
  }

  /// About a tenth of a range.
  private void ingest(int batch) {
    SortedEntries.Builder entries = new SortedEntries.Builder();
    for (int i = 0; i < 4; i++) {
      entries.add(key("%02d.%d".formatted(batch, i)), new byte[500]);
    }
    Request ingest = new Request.Upkeep.Ingest(entries.take(), new Timestamp(1000), null, true);
    assertThat(run(() -> send(null, List.of(ingest), Duration.ofSeconds(5))))
        .containsExactly(new Answer.Pairs(List.of(), null));
  }

  @Test
  void aRangeIsSplitBySizeAndBothSidesAreListed() {
    cluster(1);
    for (int i = 0; i < 60; i++) {
      write("k%03d".formatted(i), "x".repeat(500));
    }
    timeline.runFor(Duration.ofSeconds(15));
    List<RangeDescriptor> ranges = descriptors();
    assertThat(ranges).hasSizeGreaterThan(4);
    for (ReplicaStatus status : Objects.requireNonNull(nodes.getFirst().store).replicas()) {
      long counted =
          StatisticsScan.count(nodes.getFirst().engine, status.descriptor().span()).totalBytes();
      assertThat(status.bytes()).isEqualTo(counted).isLessThanOrEqualTo(splitBytes);
    }
    assertThat(read("k000")).startsWith("xxx");
    assertThat(read("k059")).startsWith("xxx");
    for (RangeDescriptor range : ranges) {
      Answer entry =
          run(() ->
              send(
                      null,
                      List.of(new Request.MetaGet(Keys.directoryEntry(range.span().start()))),
                      Duration.ofSeconds(1))
                  .getFirst());
      assertThat(entry)
          .isInstanceOfSatisfying(
              Answer.Value.class,
              value -> {
                assertThat(value.value()).isNotNull();
                byte[] listed = value.value() == null ? new byte[0] : value.value();
                assertThat(DescriptorCodec.decodeRange(listed)).isEqualTo(range);
              });
    }
  }
}
