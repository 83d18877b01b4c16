package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.HoldLostException;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.txnlayer.SnapshotTooOldException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Holds and retentions against real garbage collection, in a cluster that keeps seconds.
class HoldsTest {
  /// Longer than the history, a catalog lease and some rounds of collection together.
  private static final Duration SWEPT = Duration.ofSeconds(14);

  private static final HoldBound HOUR = HoldBound.ofAge(Duration.ofHours(1));

  private final ScriptedCluster world =
      new ScriptedCluster(Focus.NONE.with(Focus.TinyLimit.VERSIONS, Focus.TinyLimit.CATALOG_LEASE));

  private SqlServices node(int place) {
    return Objects.requireNonNull(
            Objects.requireNonNull(world.cluster().machines().get(place).sql()).node())
        .services();
  }

  private Holds holds(int place) {
    return node(place).history().holds();
  }

  private SimulatedClient connect() {
    return world.connect(world.cluster().machines().getFirst(), "client");
  }

  /// A table with one row in a range of its own, and its span.
  private KeySpan create(SimulatedClient client, String name) {
    client.query("CREATE TABLE %s (id INT PRIMARY KEY, v TEXT)".formatted(name));
    client.query("ALTER TABLE %s SPLIT AT VALUES (0), (9)".formatted(name));
    client.query("INSERT INTO %s VALUES (1, 'old')".formatted(name));
    long id =
        node(0).catalog().latest().relations().stream()
            .filter(it -> it.name().equals(name))
            .findFirst()
            .orElseThrow()
            .id();
    return StorageId.ungrouped(id).span();
  }

  private Timestamp justNow() {
    world.sleep(Duration.ofMillis(50));
    return Timestamp.endOfMillis(node(0).transactions().now().millis() - 1);
  }

  /// The row's value then, or the SQLSTATE.
  private static @Nullable String past(SimulatedClient client, String table, Timestamp at) {
    try {
      String sql =
          "SELECT v FROM %s AS OF SYSTEM TIME %d WHERE id = 1"
              .formatted(table, at.millis() * 1_000_000);
      return client.query(sql).rows().getFirst().getFirst();
    } catch (SqlException e) {
      return e.state().code();
    }
  }

  private static void assertRefused(String code, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo(code));
  }

  @Test
  void aRestoreFromLostHistoryFailsAndLeavesNothing() {
    world.play(() -> {
      try (SimulatedClient client = connect()) {
        KeySpan held = create(client, "held");
        List.of("dropped", "emptied").forEach(name -> create(client, name));
        Timestamp at = justNow();
        // The catalog stays, so that only the rows are missing.
        holds(0).create(new Hold("h", "me", List.of(held), at, HOUR));
        List.of("DROP TABLE held, dropped", "TRUNCATE emptied").forEach(client::query);
        world.sleep(SWEPT);

        String then = " AS OF SYSTEM TIME " + at.millis() * 1_000_000;
        for (String sql :
            List.of(
                "RESTORE TABLE dropped",
                "RESTORE TABLE emptied",
                "CREATE DATABASE c TEMPLATE massif")) {
          assertRefused("72000", () -> client.query(sql + then));
        }
        client.query("RESTORE TABLE held" + then);
        assertThat(client.query("SELECT v FROM held").rows()).containsExactly(List.of("old"));
        assertThat(node(0).catalog().latest().database("c")).isEmpty();
        assertThat(holds(0).all()).extracting(Hold::name).containsExactly("h");
      }
    });
  }

  @Test
  void aHoldKeepsItsTablesAndTheCatalogUntilItMovesOrIsLost() {
    world.play(() -> {
      try (SimulatedClient client = connect()) {
        List<KeySpan> spans = List.of(create(client, "held"), create(client, "dropped"));
        KeySpan other = create(client, "other");
        Timestamp at = justNow();
        holds(0).create(new Hold("h", "me", spans, at, HOUR));
        holds(1)
            .create(
                new Hold(
                    "brief", "me", List.of(other), at, HoldBound.ofAge(Duration.ofSeconds(2))));
        assertRefused("42710", () -> holds(1).create(new Hold("h", "you", spans, at, HOUR)));
        holds(1).release("h", "you");
        client.query("UPDATE held SET v = 'new'");
        client.query("UPDATE other SET v = 'new'");
        client.query("DROP TABLE dropped");
        world.sleep(SWEPT);

        assertThat(past(client, "held", at)).isEqualTo("old");
        assertThat(past(client, "dropped", at)).isEqualTo("old");
        assertThat(past(client, "other", at)).isEqualTo("72000");
        assertThatThrownBy(() -> holds(2).advance("brief", "me", justNow()))
            .isInstanceOf(HoldLostException.class);
        assertRefused(
            "72000", () -> holds(2).create(new Hold("late", "me", List.of(other), at, HOUR)));
        String view =
            "SELECT concat_ws(' ', name, owner, status, expires - held_from, tables, held_from <"
                + " now()) FROM massif_internal.massif_history_holds";
        assertThat(client.query(view).rows())
            .containsExactly(
                List.of("brief me lost 00:00:02 {massif.public.other} t"),
                List.of("h me held 01:00:00 {massif.public.held} t"));
        client.query("CREATE ROLE plain");
        client.query("SET ROLE plain");
        assertThat(client.query(view).rows()).isEmpty();
        client.query("RESET ROLE");

        Timestamp later = justNow();
        assertThat(holds(2).advance("h", "me", later).at()).isEqualTo(later);
        assertThat(holds(1).advance("h", "me", at).at()).isEqualTo(later);
        world.sleep(Duration.ofSeconds(5));
        assertThat(past(client, "held", later)).isEqualTo("new");
        History history = node(1).history();
        for (KeySpan span : spans) {
          assertThatThrownBy(
                  () -> history.changes().forEach(ChangeQuery.all(span, at, later), SWEPT, _ -> {}))
              .isInstanceOf(SnapshotTooOldException.class);
        }
        holds(0).release("h", "me");
        holds(0).release("brief", "me");
        assertThat(holds(2).all()).isEmpty();
      }
    });
  }

  @Test
  void anUndoFailsAndTheVersionsEndWhereTheHistoryDoes() {
    world.play(() -> {
      try (SimulatedClient client = connect()) {
        List<String> tables = List.of("deleted", "truncated", "dropped", "other");
        List<KeySpan> spans = tables.stream().map(it -> create(client, it)).toList();
        Timestamp at = justNow();
        // The hold keeps the catalog, so that it is the rows' history that is missing.
        holds(0).create(new Hold("h", "me", List.of(spans.getLast()), at, HOUR));
        String oid = client.query("SELECT 'dropped'::regclass::oid").rows().getFirst().getFirst();
        client.query("DELETE FROM deleted");
        client.query("TRUNCATE truncated");
        client.query("DROP TABLE dropped");
        client.query("INSERT INTO deleted VALUES (1, 'unknown when')");
        world.sleep(SWEPT);
        for (String table : tables.subList(0, 3)) {
          String undo =
              "INSERT INTO other SELECT 2, v FROM %s AS OF SYSTEM TIME %d WHERE id = 1"
                  .formatted(table, at.millis() * 1_000_000);
          assertRefused("72000", () -> client.query(undo));
        }
        client.query("UPDATE deleted SET v = 'new'");
        String versions = "SELECT operation, new_row->>'v' FROM massif_row_versions('%s', 1)";
        assertThat(client.query(versions.formatted("deleted")).rows())
            .containsExactly(List.of("UPDATE", "new"), List.of("EARLIER", "unknown when"));
        assertThat(client.query(versions.formatted("truncated")).rows()).isEmpty();
        assertThat(client.query("SELECT updated FROM massif_table_changes('deleted')").rows())
            .containsExactly(List.of("1"));

        String ofDropped = "SELECT * FROM massif_row_versions(" + oid + ", 1)";
        assertRefused("72000", () -> client.query(ofDropped));
        holds(0).release("h", "me");
        world.sleep(SWEPT);
        assertRefused("42809", () -> client.query(ofDropped));
      }
    });
  }

  @Test
  void aTableKeepsItsOwnRetentionAndTheCatalogTheLongest() {
    world.play(() -> {
      try (SimulatedClient client = connect()) {
        KeySpan kept = create(client, "kept");
        var _ = create(client, "usual");
        for (int i = 0; i < world.cluster().machines().size(); i++) {
          holds(i)
              .retainBy(() -> (span, usual) -> span.overlaps(kept) ? Duration.ofHours(1) : usual);
        }
        Timestamp at = justNow();
        client.query("UPDATE usual SET v = 'new'");
        client.query("DROP TABLE kept");
        world.sleep(SWEPT);
        assertThat(past(client, "kept", at)).isEqualTo("old");
        assertThat(past(client, "usual", at)).isEqualTo("72000");
      }
    });
  }
}
