package io.massifdb.fuzzer.orm;

import io.massifdb.fuzzer.cases.Choices;
import java.util.ArrayList;
import java.util.List;

/// Generates the indexed tables of `fuzz --orm`, with their rows and two views.
///
/// Every table and view has the columns [#COLUMNS], so that any of them can stand wherever a query
/// reads one. `id` is unique in a table. `ref` holds the ids of `account`, about ten rows for each,
/// and `alt` those of `item`. All columns but `id` have ties, and most have NULLs. The seed chooses
/// the keys, the indexes with their directions, and the partitions.
final class OrmSchema {
  static final List<String> COLUMNS = List.of("id", "ref", "alt", "kind", "at", "name", "amount");
  static final List<String> LARGE_TABLES = List.of("item", "note", "log", "inbox");
  static final int ACCOUNTS = 160;
  static final int ITEMS = 1500;

  /// The values of `at` lie within so many minutes.
  static final int MINUTES = 900;

  private final Choices choices;
  private final List<String> script = new ArrayList<>();
  private final List<String> keyedById = new ArrayList<>();

  OrmSchema(Choices choices) {
    this.choices = choices;
    table("label", choices.any(0, 1, 12, 12, 12), "");
    table("account", ACCOUNTS, "");
    table("item", ITEMS, "");
    table("note", 2400, "");
    table("log", 1800, choices.any("RANGE (id)", "RANGE (at)", "RANGE (at)", "RANGE (ref, at)"));
    table("inbox", 1200, choices.any("LIST (kind)", "LIST (kind)", "HASH (ref)", "HASH (id)"));
    script.add("CREATE VIEW activity AS SELECT * FROM item UNION ALL SELECT * FROM note");
    script.add(
        "CREATE VIEW summary AS SELECT ref AS id, ref, count(*) AS alt, max(kind) AS kind,"
            + " max(at) AS at, min(name) AS name, sum(amount) AS amount"
            + " FROM note WHERE ref IS NOT NULL GROUP BY ref");
  }

  /// The statements for both servers.
  List<String> script() {
    return script;
  }

  /// The statements that spread MassifDB's tables over several ranges.
  List<String> splits() {
    return keyedById.stream()
        .map(table -> "ALTER TABLE " + table + " SPLIT AT VALUES (7), (150), (1490)")
        .toList();
  }

  /// Whether the table's primary key is `id`, which lets a query group by it alone.
  boolean isKeyedById(String table) {
    return keyedById.contains(table);
  }

  /// The constant for a minute of the data.
  static String time(int minute) {
    return "'2024-01-01 %02d:%02d:00+00'".formatted(minute / 60, minute % 60);
  }

  private void table(String name, int rows, String partitioning) {
    boolean dense = choices.percent(35);
    boolean keyed = partitioning.isEmpty() ? choices.percent(85) : partitioning.contains("(id)");
    boolean keyFirst = keyed && choices.percent(50);
    String required = dense ? " NOT NULL" : "";
    script.add(
        ("CREATE TABLE %s (id int %s, ref int%s, alt bigint, kind int, at timestamptz%s, name text,"
                + " amount numeric(8, 2))%s")
            .formatted(
                name,
                keyFirst ? "PRIMARY KEY" : "NOT NULL",
                required,
                required,
                partitioning.isEmpty() ? "" : " PARTITION BY " + partitioning));
    if (!partitioning.isEmpty()) {
      partitions(name, partitioning, dense);
    }
    rows(name, rows, dense);
    if (keyed && !keyFirst) {
      script.add("ALTER TABLE " + name + " ADD PRIMARY KEY (id)");
    } else if (!keyed && partitioning.isEmpty()) {
      if (dense) {
        script.add("ALTER TABLE " + name + " ADD PRIMARY KEY (ref, id)");
      }
      script.add("CREATE UNIQUE INDEX ON " + name + " (" + directed("id") + ")");
    } else if (!keyed) {
      index(name, "id");
    }
    if (keyed && partitioning.isEmpty()) {
      keyedById.add(name);
    }
    indexes(name);
    script.add("ANALYZE " + name);
  }

  private void rows(String table, int rows, boolean dense) {
    String ref =
        "CASE WHEN g %% 40 = 0 THEN 1 ELSE g * %d %% %d + 1 END"
            .formatted(choices.any(1, 7, 37), ACCOUNTS + choices.any(-20, 0, 10));
    String at =
        "timestamptz %s + %s %% %d * interval '1 minute'"
            .formatted(time(0), choices.any("g / 3", "g * 7", "(9000 - g) / 2"), MINUTES);
    script.add(
        "INSERT INTO %s SELECT g, %s, %s, %s, %s, %s, %s FROM generate_series(1, %d) g WHERE g %% %d <> 0"
            .formatted(
                table,
                dense ? ref : withNulls(ref),
                withNulls("g / %d * 13 %% %d + 1".formatted(choices.between(1, 3), ITEMS)),
                withNulls("g / " + choices.any(1, 3, 50) + " % 6"),
                dense ? at : withNulls(at),
                withNulls("'n' || g * 11 % 400"),
                withNulls("(g * 17 % 500 - 100) / 4.0"),
                rows,
                choices.any(5, 23, 101)));
  }

  /// Few NULLs end within the first page, and many fill it.
  private String withNulls(String value) {
    return "CASE WHEN g %% %d <> 3 THEN %s END".formatted(choices.any(11, 29, 173, 499), value);
  }

  private void partitions(String table, String partitioning, boolean dense) {
    List<String> bounds = new ArrayList<>();
    boolean needsDefault = choices.percent(40);
    switch (partitioning) {
      case "RANGE (id)" -> ranges(bounds, "MINVALUE", "8", "700", "701", "1790", "MAXVALUE");
      case "RANGE (at)" -> {
        ranges(bounds, "MINVALUE", time(4), time(300), time(590), "MAXVALUE");
        needsDefault |= !dense;
      }
      case "RANGE (ref, at)" -> {
        ranges(bounds, "MINVALUE, MINVALUE", "2, " + time(300), "80, MINVALUE", "999, MAXVALUE");
        needsDefault |= !dense;
      }
      case "LIST (kind)" ->
          choices
              .any(
                  List.of("0", "1", "2", "3", "4", "5", "NULL"),
                  List.of("0, 1", "2, 3", "4, 5, NULL"),
                  List.of("0, 4", "1, NULL", "2, 3, 5", "9"))
              .forEach(values -> bounds.add("FOR VALUES IN (" + values + ")"));
      default -> {
        needsDefault = false;
        for (int i = 0; i < 3; i++) {
          bounds.add("FOR VALUES WITH (MODULUS 3, REMAINDER " + i + ")");
        }
      }
    }
    if (needsDefault) {
      // The default partition then holds rows from between the others.
      if (choices.percent(60)) {
        bounds.remove(choices.below(bounds.size()));
      }
      bounds.add("DEFAULT");
    }
    // Neither the names nor the order of creation tell the order of the bounds.
    while (!bounds.isEmpty()) {
      String partition = table + bounds.size();
      String bound = bounds.remove(choices.below(bounds.size()));
      String create = "CREATE TABLE " + partition + " PARTITION OF " + table + " " + bound;
      if (choices.percent(12)) {
        script.add(create + " PARTITION BY RANGE (id)");
        String part = "CREATE TABLE %s_%s PARTITION OF %1$s FOR VALUES FROM (%s) TO (%s)";
        script.add(part.formatted(partition, "high", "400", "MAXVALUE"));
        script.add(part.formatted(partition, "low", "MINVALUE", "400"));
      } else {
        script.add(create);
      }
    }
  }

  private static void ranges(List<String> bounds, String... limits) {
    for (int i = 1; i < limits.length; i++) {
      bounds.add("FOR VALUES FROM (" + limits[i - 1] + ") TO (" + limits[i] + ")");
    }
  }

  /// The columns that queries join by always have an index, so that no case runs for long.
  private void indexes(String table) {
    index(table, choices.any("ref", "ref at", "ref at", "ref id", "ref at id", "ref kind at"));
    index(table, choices.any("alt", "alt", "alt at"));
    index(table, choices.any("at", "at", "at id", "at name"));
    for (String columns : List.of("kind at", "kind", "name", "amount", "lower(name)")) {
      if (choices.percent(40)) {
        index(table, columns);
      }
    }
    if (choices.percent(30)) {
      script.add("CREATE INDEX ON " + table + " (" + directed("amount") + ") WHERE kind = 1");
    }
  }

  private void index(String table, String columns) {
    List<String> keys = List.of(columns.split(" ")).stream().map(this::directed).toList();
    String included = choices.percent(10) ? " INCLUDE (amount)" : "";
    script.add("CREATE INDEX ON " + table + " (" + String.join(", ", keys) + ")" + included);
  }

  private String directed(String column) {
    return choices.percent(70)
        ? column
        : column + choices.any(" DESC", " DESC", " DESC NULLS LAST", " NULLS FIRST");
  }
}
