package io.massifdb.rangestore.intents;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IntentPruningTest {
  private static List<Integer> kept(Integer... liveSequences) {
    Timestamp at = new Timestamp(1);
    List<Intent.Provisional> values =
        Stream.of(10, 20, 30, 40).map(sequence -> new Intent.Provisional(sequence, null)).toList();
    return new Intent(new TransactionId(at), Key.MAX, new NodeId(1), at, values)
        .pruned(List.of(liveSequences)).values().stream()
            .map(Intent.Provisional::sequence)
            .toList();
  }

  @Test
  void keepsTheNewestValueAndThoseThatALiveSequenceSees() {
    assertThat(kept(9)).containsExactly(40);
    assertThat(kept(10, 19)).containsExactly(10, 40);
    assertThat(kept(20, 39)).containsExactly(20, 30, 40);
    assertThat(kept(Integer.MAX_VALUE)).containsExactly(40);
  }

  @Test
  void keepsAllValuesOfASenderThatNamesNoSequences() {
    assertThat(kept()).containsExactly(10, 20, 30, 40);
  }
}
