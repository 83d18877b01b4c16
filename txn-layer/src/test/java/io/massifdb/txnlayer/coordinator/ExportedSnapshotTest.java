package io.massifdb.txnlayer.coordinator;

import static io.massifdb.txnlayer.coordinator.World.key;
import static io.massifdb.txnlayer.coordinator.World.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What an import keeps from the garbage collection.
@ExtendWith(InWorld.class)
class ExportedSnapshotTest implements InWorld.Inhabited {
  private final World world = new World(7);

  @Override
  public World world() {
    return world;
  }

  @Test
  void anImporterProtectsTheSnapshotUntilItEnds() {
    world.write("a", "1");
    Transaction exporter = world.begin();
    ExportedSnapshot snapshot = exporter.reads().exportSnapshot();
    world.write("a", "2");
    Transaction importer = world.transactions.beginImported(snapshot).orElseThrow();
    assertThat(world.reported).isEqualTo(snapshot.timestamp());
    exporter.rollback();
    assertThat(world.registry.oldestNeeded()).contains(snapshot.timestamp());
    assertThat(text(importer.reads().get(key("a")))).isEqualTo("1");
    importer.rollback();
    assertThat(world.registry.oldestNeeded()).isEmpty();
  }

  @Test
  void aRefusedImportProtectsNothing() {
    Transaction exporter = world.begin();
    ExportedSnapshot real = exporter.reads().exportSnapshot();
    for (Timestamp madeUp : List.of(Timestamp.ZERO, Timestamp.MAX)) {
      var snapshot = new ExportedSnapshot(real.gateway(), real.exporter(), madeUp);
      assertThat(world.transactions.beginImported(snapshot)).isEmpty();
    }
    exporter.rollback();
    assertThat(world.transactions.beginImported(real)).isEmpty();
    assertThat(world.registry.oldestNeeded()).isEmpty();
  }
}
