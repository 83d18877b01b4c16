package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.ChangeHistory.Row;
import io.massifdb.testkit.SeededRandom;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The table of [BulkWorkload], and the ways to read it.
///
/// A row holds the `tag` of the transaction that wrote it last, and the tag that it had before in
/// `prev`. Its `kind` follows from its id and tag, and has an index. Its `name` is unique, and
/// usually follows from its id, apart from the sign. Neither index is in the order of the ids.
final class BulkTable {
  static final String NAME = "bulk";
  static final int IDS = 60;
  static final int KINDS = 5;

  private static final int NAMES = 61;
  private static final int NAME_STRIDE = 17;

  private BulkTable() {}

  /// The ids from `first` to `last`, inclusive.
  record Ids(long first, long last) {
    static final Ids ALL = new Ids(0, IDS - 1);

    static Ids draw(SeededRandom random, int countMax) {
      int count = 1 + random.nextInt(countMax);
      int first = random.nextInt(IDS - count + 1);
      return new Ids(first, first + count - 1L);
    }
  }

  static List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS bulk (id BIGINT PRIMARY KEY, tag BIGINT, prev BIGINT, name"
            + " BIGINT UNIQUE, kind BIGINT)",
        "CREATE INDEX IF NOT EXISTS bulk_kind ON bulk (kind)");
  }

  static Row row(long id) {
    return new Row(NAME, id);
  }

  static long name(long id) {
    return 1 + id * NAME_STRIDE % NAMES;
  }

  /// The same in SQL.
  static String name(String id) {
    return "1 + (%s) * %d %% %d".formatted(id, NAME_STRIDE, NAMES);
  }

  static long kind(long id, long tag) {
    return (id + Math.abs(tag)) % KINDS;
  }

  /// The same in SQL.
  static String kind(String id, String tag) {
    return "(%s + abs(%s)) %% %d".formatted(id, tag, KINDS);
  }

  /// Reads the tags of the rows in one statement, which may use either index, an order or a filter.
  static NavigableMap<Long, Long> read(Actor actor, Ids ids) {
    String condition =
        switch (actor.random().nextInt(6)) {
          case 0 -> "id BETWEEN $1 AND $2 ORDER BY id DESC";
          case 1 -> "id BETWEEN $1 AND $2 AND tag <> 0";
          case 2 -> "kind IN (0, 1, 2, 3, 4) AND id + 0 BETWEEN $1 AND $2";
          case 3 -> "name BETWEEN -99 AND 99 AND id + 0 BETWEEN $1 AND $2";
          default -> "id BETWEEN $1 AND $2";
        };
    List<List<Long>> rows =
        actor.numbers(
            "SELECT id, tag, name, kind FROM bulk WHERE " + condition, ids.first, ids.last);
    NavigableMap<Long, Long> tags = new TreeMap<>();
    Set<Long> names = new HashSet<>();
    for (List<Long> row : rows) {
      if (tags.put(row.get(0), row.get(1)) != null
          || !names.add(row.get(2))
          || row.get(3) != kind(row.get(0), row.get(1))) {
        throw new InvariantViolation("a row is repeated or torn: %s in %s".formatted(row, rows));
      }
    }
    return tags;
  }

  /// Compares both indexes with the table in one statement, and so in one snapshot.
  static void checkIndexes(Actor actor) {
    List<List<Long>> differing =
        actor.numbers(
            "SELECT id, name, sum(n) FROM ("
                + "SELECT id, name, -1 n FROM bulk WHERE tag <> 0"
                + " UNION ALL SELECT id, name, 1 FROM bulk WHERE name BETWEEN -99 AND 99"
                + " UNION ALL SELECT id, 100 + kind, -1 FROM bulk WHERE tag <> 0"
                + " UNION ALL SELECT id, 100 + kind, 1 FROM bulk WHERE kind IN (0, 1, 2, 3, 4)"
                + ") entries GROUP BY id, name HAVING sum(n) <> 0");
    if (!differing.isEmpty()) {
      throw new InvariantViolation("an index differs from its table: " + differing);
    }
  }
}
