package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A crash takes the lock that a new child has on its parent, and still no orphan is committed. */
class LostKeyLockTest {
  private final ScriptedCluster world =
      new ScriptedCluster(3, NodeSettings.DEFAULT.withCatalogLease(Duration.ofMinutes(2)));

  @ParameterizedTest
  @CsvSource({"SERIALIZABLE, true", "READ COMMITTED, true", "READ COMMITTED, false"})
  void theSecondToCommitFails(String isolation, boolean deletionFirst) {
    world.play(() -> {
      SimulatedMachine gateway = world.cluster().machines().getLast();
      try (SimulatedClient child = world.connect(gateway, "child");
          SimulatedClient deleter = world.connect(gateway, "deleter")) {
        child.query("CREATE TABLE parent (id int PRIMARY KEY)");
        child.query("CREATE TABLE child (id int PRIMARY KEY REFERENCES parent)");
        child.query("INSERT INTO parent VALUES (1)");
        // The system range stays elsewhere, or schema leases would run out.
        moveLeasesTo(gateway, _ -> true);
        SimulatedMachine leaseholder = world.cluster().machines().getFirst();
        moveLeasesTo(leaseholder, span -> span.start().compareTo(Keys.TABLES_START) >= 0);
        child.query("BEGIN ISOLATION LEVEL " + isolation);
        child.query("INSERT INTO child VALUES (1)");
        leaseholder.crash();
        deleter.query("BEGIN ISOLATION LEVEL " + isolation);
        deleter.query("DELETE FROM parent WHERE id = 1");
        (deletionFirst ? deleter : child).query("COMMIT");
        assertThatThrownBy(() -> (deletionFirst ? child : deleter).query("COMMIT"))
            .isInstanceOf(SqlException.class)
            .hasMessageStartingWith("could not serialize")
            .hasMessageNotContaining("schema lease");
        assertThat(child.query("SELECT id FROM child EXCEPT SELECT id FROM parent").rows())
            .isEmpty();
      }
    });
  }

  private void moveLeasesTo(SimulatedMachine target, Predicate<KeySpan> which) {
    for (SimulatedMachine machine : world.cluster().machines()) {
      machine.replicas().stream()
          .filter(it ->
              it.isLeaseholder()
                  && which.test(it.descriptor().span())
                  && !machine.id().equals(target.id()))
          .forEach(it -> machine.transfer(it.descriptor(), target.id()));
    }
    world.sleep(Duration.ofMillis(500));
  }
}
