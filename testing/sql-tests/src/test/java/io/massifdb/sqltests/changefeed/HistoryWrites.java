package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.changefeed.HistoryTable.BAND;

import io.massifdb.sqltests.changefeed.History.Kind;
import io.massifdb.sqltests.changefeed.History.Step;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates the statements of a history that write rows. No two rows ever get the same id modulo
/// [HistoryTable#BAND], so keys do not collide, whatever was rolled back.
final class HistoryWrites {
  /// These make a load larger than the 256 KiB from which MassifDB ingests it.
  private static final int BULK_ROWS = 220;

  private static final int BULK_REPEATS = 40;

  private final Random random;
  private final boolean newerSql;
  private int serial = 1;

  HistoryWrites(Random random, boolean newerSql) {
    this.random = random;
    this.newerSql = newerSql;
  }

  Step any(HistoryTable table) {
    String name = table.name;
    if (newerSql && random.nextInt(5) == 0) {
      return newerWrite(table);
    }
    return switch (random.nextInt(14)) {
      case 0, 1, 2 -> insert(table);
      case 3 -> load(table, 1 + random.nextInt(4), 1);
      case 4, 5 -> one(table, "UPDATE %s SET n = coalesce(n, 0) + 1, v = %s", name, text());
      case 6 -> one(table, "UPDATE %s SET id = %d", name, remembered(table));
      case 7 -> one(table, "DELETE FROM %s", name);
      case 8 -> some("UPDATE %s SET n = coalesce(n, 0) + 1", name);
      case 9 -> some("DELETE FROM %s", name);
      case 10 ->
          some(
              "UPDATE %s SET n = coalesce(n, 0) + 1, id = %d + (id + %d) %% %d",
              name, table.firstBand * BAND, BAND, table.bands * BAND);
      case 11 -> table.isKeyless() ? insert(table) : upsert(table);
      case 12 -> merge(table);
      default -> table.is("parent", "child") ? adopt() : insert(table);
    };
  }

  private Step newerWrite(HistoryTable table) {
    String name = table.name;
    return switch (random.nextInt(4)) {
      case 0 ->
          new Step(
              kindOfInsert(table),
              "COPY %s (id, n, v) FROM STDIN (ON_ERROR ignore, DEFAULT '-')".formatted(name),
              "%d\t1\t-\nbad\t2\tskipped\n%d\t-\tkept\n"
                  .formatted(remembered(table), remembered(table)));
      case 1 ->
          new Step(
              Kind.UNORDERED_ROWS,
              ("MERGE INTO %s t USING (VALUES (%d)) x (id) ON t.id = x.id"
                      + " WHEN NOT MATCHED BY SOURCE AND t.id %% 7 = 0 THEN DELETE"
                      + " WHEN NOT MATCHED BY SOURCE AND t.id %% 7 = 1 THEN UPDATE SET n = 0x0A"
                      + " RETURNING merge_action(), old.n, new.n")
                  .formatted(name, known(table)));
      case 2 -> one(table, "UPDATE %s SET n = n", name);
      default ->
          new Step(
              Kind.UNORDERED_ROWS,
              ("DELETE FROM %s WHERE (tableoid, ctid) IN"
                      + " (SELECT tableoid, ctid FROM %1$s WHERE id %% 5 = %d)")
                  .formatted(name, random.nextInt(5)));
    };
  }

  Step insert(HistoryTable table) {
    String rows =
        IntStream.rangeClosed(0, random.nextInt(3))
            .mapToObj(_ -> "(%d, %d, %s)".formatted(remembered(table), random.nextInt(10), text()))
            .collect(Collectors.joining(", "));
    return new Step(
        kindOfInsert(table), "INSERT INTO %s (id, n, v) VALUES %s".formatted(table.name, rows));
  }

  /// A load that is ingested half of the time, if the table allows that.
  Step load(HistoryTable table) {
    return random.nextBoolean() ? load(table, BULK_ROWS, BULK_REPEATS) : load(table, 3, 1);
  }

  private Step load(HistoryTable table, int rows, int repeats) {
    int first = remembered(table);
    serial += rows;
    if (random.nextInt(3) > 0) {
      return new Step(
          kindOfInsert(table),
          "INSERT INTO %s (id, n, v) %s".formatted(table.name, query(first, rows, repeats)));
    }
    String data =
        IntStream.range(first, first + rows)
            .mapToObj(id -> "%d\t%d\t%s\n".formatted(id, id % 10, "copy".repeat(8 * repeats)))
            .collect(Collectors.joining());
    return new Step(
        kindOfInsert(table), "COPY %s (id, n, v) FROM STDIN".formatted(table.name), data);
  }

  /// The query of a CREATE TABLE AS.
  String query(HistoryTable table) {
    int first = remembered(table);
    serial += BULK_ROWS;
    return random.nextBoolean() ? query(first, BULK_ROWS, BULK_REPEATS) : query(first, 3, 1);
  }

  private static String query(int first, int rows, int repeats) {
    return "SELECT g AS id, g %% 10 AS n, repeat(md5(g::text), %d) AS v FROM generate_series(%d, %d) g"
        .formatted(repeats, first, first + rows - 1);
  }

  /// Both servers may write the rows of a statement partition by partition, and COPY may put off
  /// rows beyond their triggers.
  private static Kind kindOfInsert(HistoryTable table) {
    return table.isPartitioned() || table.is("child") ? Kind.UNORDERED_ROWS : Kind.ORDERED_ROWS;
  }

  private Step upsert(HistoryTable table) {
    return new Step(
        Kind.UNORDERED_ROWS,
        ("INSERT INTO %s AS t (id, n) VALUES (%d, 0), (%d, 0)"
                + " ON CONFLICT (id) DO UPDATE SET n = coalesce(t.n, 0) + 1")
            .formatted(table.name, known(table), fresh(table)));
  }

  /// Does not name the column `v`.
  Step merge(HistoryTable table) {
    return new Step(
        Kind.UNORDERED_ROWS,
        ("MERGE INTO %s t USING (VALUES (%d), (%d)) x (id) ON t.id = x.id"
                + " WHEN MATCHED AND t.n > 5 THEN DELETE"
                + " WHEN MATCHED THEN UPDATE SET n = coalesce(t.n, 0) + 1"
                + " WHEN NOT MATCHED AND x.id %% %d = %d THEN INSERT (id, n) VALUES (x.id, 0)")
            .formatted(table.name, known(table), fresh(table), BAND, serial - 1));
  }

  /// Gives later changes of the parent something to cascade to.
  private Step adopt() {
    return some("UPDATE child SET n = coalesce(n, 0) + 1, parent = (SELECT max(id) FROM parent)");
  }

  private Step one(HistoryTable table, String format, Object... arguments) {
    return new Step(
        table.isKeyless() || table.is("parent") ? Kind.UNORDERED_ROWS : Kind.ORDERED_ROWS,
        String.format(format + " WHERE id = " + known(table), arguments));
  }

  private Step some(String format, Object... arguments) {
    return new Step(
        Kind.UNORDERED_ROWS,
        String.format(format + " WHERE id %% 3 = " + random.nextInt(3), arguments));
  }

  private int known(HistoryTable table) {
    int count = table.ids.size();
    return count == 0
        ? fresh(table)
        : table.ids.get(count - 1 - random.nextInt(Math.min(count, 4)));
  }

  private int remembered(HistoryTable table) {
    table.ids.add(fresh(table));
    return table.ids.getLast();
  }

  private int fresh(HistoryTable table) {
    return (table.firstBand + random.nextInt(table.bands)) * BAND + serial++;
  }

  private String text() {
    return random.nextInt(5) == 0 ? "NULL" : "'v" + random.nextInt(100) + "'";
  }
}
