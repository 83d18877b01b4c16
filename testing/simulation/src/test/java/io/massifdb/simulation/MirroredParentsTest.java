package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.simulation.ThreeSessions.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A foreign key check that a mirror answers locks no parent (R14). Here one node adds a child of
/// the key 5 while another removes that key, and the rows must be those of the order of their
/// commits.
@Tag("slow")
class MirroredParentsTest {
  private static final List<String> LEVELS =
      List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");
  private static final String BEGIN_READ_COMMITTED = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final String ADD = "INSERT INTO child VALUES (1, 5)";
  private static final String DELETE = "DELETE FROM parent WHERE id = 5";
  private static final String REPLACE = DELETE + "; INSERT INTO parent VALUES (5, 5)";
  private static final String MOVE = "UPDATE parent SET id = 6 WHERE id = 5";
  private static final String REFILL = MOVE + "; UPDATE parent SET id = 5 WHERE id = 4";
  private static final String REFERENCE = "SELECT coalesce((SELECT p || '' FROM child), 'none')";

  /// `C` adds the child and `P` removes the parent, `c` and `p` commit them, and `s` takes both
  /// snapshots.
  private static final List<String> ORDERS =
      List.of("CPcp", "CPpc", "PCcp", "PCpc", "sCcPp", "sPpCc");

  /// By how many microseconds the child's commit follows the parent's when the two overlap.
  private static final List<Integer> LAGS = List.of(-1_000, 0, 2_000, 6_000);

  enum Removal {
    NO_ACTION("", DELETE, null, null),
    DEFERRED("DEFERRABLE INITIALLY DEFERRED", DELETE, null, null),
    CASCADED_DELETE("ON DELETE CASCADE", DELETE, "none", null),
    CASCADED_UPDATE("ON UPDATE CASCADE", MOVE, "6", null),
    SET_DEFAULT("ON DELETE SET DEFAULT", DELETE, "4", null),
    RESTRICTED_REPLACEMENT("ON DELETE RESTRICT", REPLACE, null, "5"),
    CASCADED_REPLACEMENT("ON DELETE CASCADE", REPLACE, "none", "5"),
    KEY_GOES_TO_ANOTHER_ROW("ON UPDATE CASCADE", REFILL, "6", "5"),
    UNIQUE_KEYS_SHIFT("(code) ON UPDATE CASCADE", "UPDATE parent SET code = code + 1", "6", "5");

    final String clause;
    final String sql;

    /// What the child refers to if it commits first, or null if the parent must then fail.
    final @Nullable String ifChildFirst;

    /// What the child refers to if it commits second, or null if it must then fail.
    final @Nullable String ifChildSecond;

    Removal(
        String clause, String sql, @Nullable String ifChildFirst, @Nullable String ifChildSecond) {
      this.clause = clause;
      this.sql = sql;
      this.ifChildFirst = ifChildFirst;
      this.ifChildSecond = ifChildSecond;
    }
  }

  private final ThreeSessions s = new ThreeSessions();

  /// A transaction that sends nothing more after its first error.
  private static final class Side {
    private final Client client;
    private String outcome = "ok";

    Side(Client client, String level) {
      this.client = client;
      client.run("BEGIN ISOLATION LEVEL " + level);
    }

    void send(String sql) {
      if (isWell()) {
        outcome = client.outcome(sql);
        if (!isWell()) {
          assertThat(outcome).matches("(?s)(23503|23001|40001).*");
          client.run("ROLLBACK");
        }
      }
    }

    boolean isWell() {
      return outcome.equals("ok");
    }
  }

  @ParameterizedTest
  @EnumSource
  void noOrderLeavesAnOrphanOrLosesAnAction(Removal removal) {
    play(removal.clause, () -> inAllOrders(removal));
  }

  @Test
  void aChildWithCopiesOfItsOwnIsNotMissed() {
    Removal removal = Removal.CASCADED_REPLACEMENT;
    play(
        removal.clause,
        () -> {
          s.a.run("ALTER TABLE child SET (local_reads = true)", "CREATE INDEX ON child (p)");
          inAllOrders(removal);
        });
  }

  @Test
  void aCascadeFollowsNoKeyThatHasChangedItsRow() {
    play(
        "ON UPDATE CASCADE",
        () -> {
          reset();
          s.a.run("SET repeat_transactions = off", BEGIN_READ_COMMITTED, REFILL);
          s.c.run(ADD);
          s.a.run("UPDATE parent SET id = 7 WHERE id = 5");
          assertThat(s.a.outcome("COMMIT")).startsWith("40001");
          assertThat(s.a.rows(REFERENCE)).containsExactly("5");
        });
  }

  @Test
  void aCascadeThatWaitsMissesNoChild() {
    play(
        "ON DELETE CASCADE",
        () -> {
          for (String level : LEVELS) {
            reset();
            s.b.run(
                "INSERT INTO child VALUES (2, 5)", "BEGIN", "UPDATE child SET id = 3 WHERE id = 2");
            s.a.run("BEGIN ISOLATION LEVEL " + level);
            var deletion = s.a.start(DELETE + "; COMMIT");
            s.c.run(ADD);
            s.b.run("COMMIT");
            boolean deleted = deletion.get().equals("ok");
            s.a.run("ROLLBACK");
            assertThat(s.a.rows("TABLE child")).as(level).hasSize(deleted ? 0 : 2);
          }
        });
  }

  @Test
  void otherChildrenFailNoRemovalThatCannotMissThem() {
    play(
        "ON UPDATE CASCADE DEFERRABLE INITIALLY DEFERRED",
        () -> {
          // The first takes an action but reuses no key, and the second does the opposite.
          for (String sql : List.of(MOVE, REPLACE)) {
            reset();
            s.a.run(BEGIN_READ_COMMITTED, sql, "SET CONSTRAINTS ALL IMMEDIATE");
            s.c.run("INSERT INTO child VALUES (1, 4)");
            assertThat(s.a.outcome("COMMIT")).as(sql).isEqualTo("ok");
          }
          reset();
          s.c.run(ADD);
          s.a.run(BEGIN_READ_COMMITTED, REFILL, "COMMIT");
          assertThat(s.a.rows(REFERENCE)).containsExactly("6");
        });
  }

  private void inAllOrders(Removal removal) {
    for (String childLevel : LEVELS) {
      for (String parentLevel : LEVELS) {
        ORDERS.forEach(order -> inOrder(removal, childLevel, parentLevel, order));
        LAGS.forEach(lag -> overlapping(removal, childLevel, parentLevel, lag));
      }
    }
  }

  private void inOrder(Removal removal, String childLevel, String parentLevel, String order) {
    reset();
    Side child = new Side(s.c, childLevel);
    Side parent = new Side(s.a, parentLevel);
    for (int i = 0; i < order.length(); i++) {
      switch (order.charAt(i)) {
        case 's' -> List.of(child, parent).forEach(it -> it.send("TABLE t"));
        case 'C' -> child.send(ADD);
        case 'P' -> parent.send(removal.sql);
        case 'c' -> child.send("COMMIT");
        default -> parent.send("COMMIT");
      }
    }
    String what = "%s, child at %s, parent at %s".formatted(order, childLevel, parentLevel);
    boolean childFirst = order.endsWith("p");
    assertThat((childFirst ? child : parent).outcome).as(what).isEqualTo("ok");
    List<@Nullable String> allowed = new ArrayList<>();
    allowed.add(childFirst ? removal.ifChildFirst : removal.ifChildSecond);
    assertRows(what, child, parent, allowed);
  }

  private void overlapping(Removal removal, String childLevel, String parentLevel, int lag) {
    reset();
    Side child = new Side(s.c, childLevel);
    Side parent = new Side(s.a, parentLevel);
    child.send(ADD);
    parent.send(removal.sql);
    var both = CompletableFuture.allOf(commit(child, lag), commit(parent, -lag));
    while (!both.isDone()) {
      s.world.sleep(Duration.ofMillis(10));
    }
    List<@Nullable String> allowed = new ArrayList<>();
    allowed.add(removal.ifChildFirst);
    allowed.add(removal.ifChildSecond);
    assertRows(
        "lag %d, child at %s, parent at %s".formatted(lag, childLevel, parentLevel),
        child,
        parent,
        allowed);
  }

  private CompletableFuture<Boolean> commit(Side side, int afterMicros) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    s.world.spawn(
        "committer",
        () -> {
          s.world.sleep(Duration.ofNanos(1_000L * Math.max(0, afterMicros)));
          side.send("COMMIT");
          done.complete(true);
        });
    return done;
  }

  private void assertRows(String what, Side child, Side parent, List<@Nullable String> ifBoth) {
    String reference = s.b.rows(REFERENCE).getFirst();
    if (child.isWell() && parent.isWell()) {
      assertThat(reference).as(what).isIn(ifBoth);
    } else {
      assertThat(reference).as(what).isEqualTo(child.isWell() ? "5" : "none");
    }
  }

  private void play(String clause, Runnable script) {
    s.play(() -> {
      s.a.run(
          "CREATE TABLE parent (id int PRIMARY KEY, code int UNIQUE) WITH (local_reads = true)",
          "CREATE TABLE child (id int PRIMARY KEY, p int DEFAULT 4 REFERENCES parent %s)"
              .formatted(clause),
          "ALTER TABLE child SPLIT AT VALUES (0)");
      script.run();
    });
  }

  /// Brings back the parents 4 and 5, and returns once the child's node has mirrored both indexes.
  private void reset() {
    s.a.run("DELETE FROM child; DELETE FROM parent; INSERT INTO parent VALUES (4, 4), (5, 5)");
    for (int tries = 0; tries < 200; tries++) {
      double misses = misses();
      s.c.run("SELECT code FROM parent WHERE id = 5; SELECT id FROM parent WHERE code = 5");
      if (misses() == misses) {
        return;
      }
      s.world.sleep(Duration.ofMillis(20));
    }
    throw new AssertionError("the parents are not mirrored");
  }

  private double misses() {
    String name = "massif_local_read_misses_total";
    return s.world.cluster().machines().get(2).metrics().values(name).sum(name);
  }
}
