package io.massifdb.changefeed.slot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.node.Node;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// The slots need a running node, so this test lies in the server's module.
class SlotUpkeepTest {
  @Test
  void onlyTheNewestCatalogCanTellThatTheDatabaseOfASlotIsGone() throws SQLException {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null);
        Connection session =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(0) + "/massif", "massif", "");
        Statement sql = session.createStatement()) {
      sql.execute("SELECT pg_create_logical_replication_slot('kept', 'pgoutput')");
      Node node = requireNonNull(cluster.nodes().getFirst().node());
      Slots slots = node.streams().slots();

      roundOfAStartingNode(slots, node.catalog()::loadNewest);
      assertThat(slots.all()).extracting(Slot::name).containsExactly("kept");

      roundOfAStartingNode(slots, CatalogSnapshot::empty);
      assertThat(slots.all()).isEmpty();
    }
  }

  private static void roundOfAStartingNode(Slots slots, Supplier<CatalogSnapshot> newest) {
    new SlotUpkeep(slots, CatalogSnapshot::empty, newest, _ -> OptionalLong.empty()).round();
  }
}
