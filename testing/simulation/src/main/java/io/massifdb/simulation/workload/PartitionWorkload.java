package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.List;

/// Items move between the partitions of their lanes, while one lane's partition is made and
/// dissolved into the default partition. A trigger keeps a census, and an inverted index finds
/// items by lane. In every snapshot each item is there once, and census and index agree with the
/// rows. In some runs the lanes are tenant groups, so that ATTACH moves rows, and the table changes
/// its set.
final class PartitionWorkload implements Workload {
  private static final int ITEMS = 8;
  private static final int LANES = 4;

  private static final String DISAGREEMENTS =
      """
      SELECT 'item', id FROM generate_series(1, %d) id
        WHERE (SELECT count(*) FROM items i WHERE i.id = id.id) <> 1
      UNION ALL SELECT 'census', lane FROM census c
        WHERE n <> (SELECT count(*) FROM items i WHERE i.lane = c.lane)
      UNION ALL SELECT 'index', lane FROM census
        WHERE lane = 2 AND n <> (SELECT count(*) FROM items WHERE tags @> ARRAY[2])
      """
          .formatted(ITEMS);

  private static final List<String> CARVE_OUT =
      List.of(
          "ALTER TABLE items DETACH PARTITION items_rest",
          "CREATE TABLE items_2 (tags INT[], lane INT NOT NULL, id INT NOT NULL)",
          "WITH taken AS (DELETE FROM items_rest WHERE lane = 2 RETURNING *)"
              + " INSERT INTO items_2 SELECT tags, lane, id FROM taken",
          "ALTER TABLE items ATTACH PARTITION items_2 FOR VALUES IN (2)",
          "ALTER TABLE items ATTACH PARTITION items_rest DEFAULT");

  private static final List<String> DISSOLVE =
      List.of(
          "ALTER TABLE items DETACH PARTITION items_2",
          "UPDATE census SET n = 0 WHERE lane = 2",
          "INSERT INTO items SELECT id, lane, tags FROM items_2",
          "DROP TABLE items_2");

  /// These lock one leaf alone, so it changes under the statements that route rows to it.
  private static final List<String> LEAF_CHANGES =
      List.of(
          "CREATE INDEX IF NOT EXISTS by_lane ON items_0 (lane, id)",
          "DROP INDEX IF EXISTS by_lane",
          "REINDEX TABLE items_0");

  private final Isolation isolation;
  private final boolean grouped;

  PartitionWorkload(Isolation isolation, boolean grouped) {
    this.isolation = isolation;
    this.grouped = grouped;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS census (lane INT PRIMARY KEY, n INT NOT NULL)",
        "INSERT INTO census SELECT generate_series(0, "
            + (LANES - 1)
            + "), 0 ON CONFLICT DO NOTHING",
        "CREATE TABLE IF NOT EXISTS items (id INT, lane INT, tags INT[], PRIMARY KEY (id, lane))"
            + " PARTITION BY LIST (lane)"
            + (grouped ? Groups.CLAUSE : ""),
        "CREATE INDEX IF NOT EXISTS items_tags ON items USING gin (tags)",
        "CREATE TABLE IF NOT EXISTS items_0 PARTITION OF items FOR VALUES IN (0)",
        "CREATE TABLE IF NOT EXISTS items_rest PARTITION OF items DEFAULT",
        """
        CREATE OR REPLACE FUNCTION count_items() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
          UPDATE census SET n = n - 1 WHERE lane = old.lane;
          UPDATE census SET n = n + 1 WHERE lane = new.lane;
          RETURN NULL;
        END $$\
        """,
        "CREATE OR REPLACE TRIGGER counted AFTER INSERT OR UPDATE OR DELETE ON items"
            + " FOR EACH ROW EXECUTE FUNCTION count_items()",
        "INSERT INTO items SELECT generate_series(1, "
            + ITEMS
            + "), 0, '{0}' ON CONFLICT DO NOTHING");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE items_rest SPLIT AT VALUES (" + random.nextInt(ITEMS) + ")";
  }

  @Override
  public void act(Actor actor) {
    if (grouped && actor.random().chance(0.04)) {
      Groups.regroup(actor, "items");
    } else if (actor.random().chance(0.25)) {
      var _ = finish(actor);
    } else if (actor.random().chance(0.1)) {
      List<String> steps = actor.random().chance(0.5) ? CARVE_OUT : DISSOLVE;
      var _ =
          actor
              .tolerating("42P01", "42P07")
              .transact(
                  isolation.begin(),
                  () -> {
                    steps.forEach(actor::query);
                    return true;
                  });
      var _ = actor.tolerating();
    } else if (actor.random().chance(0.1)) {
      actor.attempt(LEAF_CHANGES.get(actor.random().nextInt(LEAF_CHANGES.size())));
    } else if (actor.random().chance(0.3)) {
      var _ = actor.transact(isolation.begin(), () -> moveToFirstLane(actor));
    } else {
      var _ = actor.transact(isolation.begin(), () -> move(actor));
    }
  }

  /// It reads no row of the first lane, so it locks that only when a row arrives.
  private static boolean moveToFirstLane(Actor actor) {
    var _ =
        actor.query(
            "UPDATE items SET lane = 0, tags = '{0}' WHERE lane = $1::int",
            1 + actor.random().nextInt(LANES - 1));
    return true;
  }

  private static boolean move(Actor actor) {
    do {
      actor.expectTag(
          "UPDATE 1",
          "UPDATE items SET lane = $1::int, tags = ARRAY[$1::int] WHERE id = $2",
          actor.random().nextInt(LANES),
          1 + actor.random().nextInt(ITEMS));
    } while (actor.random().chance(0.3));
    return true;
  }

  @Override
  public boolean finish(Actor actor) {
    if (grouped) {
      Groups.check(actor);
    }
    return actor.alone(PartitionWorkload::expectNone, DISAGREEMENTS) == ClientOutcome.COMMITTED
        && actor.alone(PartitionWorkload::expectNone, "CHECK TABLE items")
            == ClientOutcome.COMMITTED;
  }

  private static void expectNone(Connection.Answer problems) {
    if (!problems.rows().isEmpty()) {
      throw new InvariantViolation("partitions are at odds: " + problems.rows());
    }
  }

  @Override
  public void judge() {}
}
