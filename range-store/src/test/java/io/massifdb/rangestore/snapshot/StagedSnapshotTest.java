package io.massifdb.rangestore.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.log.Steps;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StagedSnapshotTest {
  private static final byte[] KEY = {4, 1};

  @Test
  void aFileThatWasDamagedAfterItsCheckLeavesTheOldState() throws IOException {
    RangeDescriptor range =
        new RangeDescriptor(new RangeId(2), KeySpan.ALL, List.of(), 3, new RangeEpoch(1, 1));
    ConfigurationState members = ConfigurationState.of(List.of(1L, 2L), List.of());
    List<EngineSpan> spans = LocalKeys.spansOf(range);
    Engine engine = new MemoryEngine();
    engine.write(row(1));
    SimulatedDisk disk = new SimulatedDisk();
    StagedSnapshot snapshot =
        new StagedSnapshot(
            disk,
            "staged",
            new SnapshotPart.Begin(
                range.id(), 1, 2, 5, 20, 5, members, range, spans, Optional.empty(), 0));
    snapshot.add(row(2).encode());
    snapshot.close("");
    disk.flipBit("staged", disk.size("staged") - 1);

    AppliedState state = new AppliedState(2, 20, 5, members);
    assertThatThrownBy(() -> snapshot.install(engine, spans, state, new WriteBatch(), new Steps()))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("damaged");
    assertThat(engine.get(Family.DATA, KEY)).containsExactly(1);
    assertThat(AppliedState.read(engine, range.id())).isEmpty();
  }

  private static WriteBatch row(int value) {
    WriteBatch batch = new WriteBatch();
    batch.put(Family.DATA, KEY, new byte[] {(byte) value});
    return batch;
  }
}
