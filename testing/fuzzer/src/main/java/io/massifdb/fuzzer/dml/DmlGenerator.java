package io.massifdb.fuzzer.dml;

import static io.massifdb.fuzzer.dml.DmlTable.COLUMNS;
import static io.massifdb.fuzzer.dml.DmlTable.KEYS;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.compare.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Generates one statement that changes rows. Its result does not depend on the order in which a
/// server scans rows.
///
/// PostgreSQL checks unique keys row by row, so no row may take a key that another row of the same
/// part frees. An UPDATE therefore sets a key to a constant, which its holder keeps, or to fresh
/// values. An upsert or MERGE of several rows either frees no keys or takes only fresh ones. No
/// part sets a reference to its own table while it removes a referenced key.
final class DmlGenerator {
  private static final int ROWS_MIN = 6;
  private static final int ROWS_MAX = 30;

  private final Choices choices;
  private final List<DmlTable> tables;
  private final DmlContents contents;
  private final DmlValues values;

  /// The table, and the id of the row in it, on which the parts of the statement meet.
  private final DmlTable main;

  private final String focus;

  /// Whether statements may use the SQL of PostgreSQL 17 and 18.
  private final boolean newerSql;

  /// A statement and the name of its kind.
  record Generated(String kind, String sql) {}

  /// The ways in which the source rows and actions of an upsert or MERGE may use unique keys.
  private enum Keys {
    /// One source row, so anything.
    ANY,
    /// The actions free no key.
    KEPT,
    /// The actions free keys, and all new ones are fresh.
    FRESH
  }

  DmlGenerator(
      Choices choices, List<DmlTable> tables, DmlContents contents, int number, boolean newerSql) {
    this.newerSql = newerSql;
    this.choices = choices;
    this.tables = tables;
    this.contents = contents;
    this.values = new DmlValues(choices, contents, number);
    this.main = choices.of(tables);
    this.focus = values.present(main, "id");
  }

  Generated statement() {
    for (DmlTable table : tables) {
      if (contents.of(table).size() < ROWS_MIN) {
        return new Generated("INSERT", insert(table, 8, column -> values.valid(table, column)));
      }
    }
    if (contents.of(main).size() > ROWS_MAX && choices.percent(50)) {
      return new Generated("DELETE", delete(main, ""));
    }
    if (main.isPlain() && choices.percent(70)) {
      return new Generated("change by key", returning(changeByKey()));
    }
    return switch (choices.below(13)) {
      case 0 -> new Generated("INSERT", returning(insert(main)));
      case 1, 2 -> new Generated("UPDATE", returning(update(main, "")));
      case 3 -> new Generated("DELETE", returning(delete(main, "")));
      case 4, 5 -> new Generated("upsert", returning(upsert(main)));
      case 6, 7 -> new Generated("MERGE", returning(merge(main)));
      case 8 -> new Generated("COPY", copy(main));
      default -> new Generated("CTE", withCtes());
    };
  }

  private String returning(String change) {
    boolean merges = change.startsWith("MERGE");
    if ((merges && !newerSql) || !choices.percent(newerSql ? 70 : 40)) {
      return change;
    }
    if (!newerSql) {
      return change + " RETURNING t.*";
    }
    return change
        + " RETURNING "
        + choices.any(
            "t.*",
            "old.*, new.*",
            "old::text, new::text, t.id",
            "WITH (OLD AS a, NEW AS b) a.id, b.id, b.g - a.g",
            "old IS NULL, new.s, (SELECT count(*) FROM t0 WHERE t0.v = old.v OR t0.id = new.id)")
        + (merges ? choices.any(", merge_action()", ", merge_action(), o.*", ", o::text") : "");
  }

  // ---- data-modifying CTEs

  /// A body that reads a CTE does so before its first row, or writes nothing. Otherwise PostgreSQL
  /// would interleave the two row by row.
  private String withCtes() {
    int shape = choices.below(4);
    int count = shape == 0 ? choices.between(2, 3) : shape == 1 ? 1 : choices.between(1, 2);
    List<String> ctes = new ArrayList<>();
    List<String> reads = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ctes.add("w%d AS (%s RETURNING t.*)".formatted(i, part(shape <= 1)));
      reads.add("SELECT %d, * FROM w%d".formatted(i, i));
    }
    String gate = " AND (SELECT count(*) FROM w0) >= " + choices.any(0, 0, 1);
    String body =
        switch (shape) {
          case 0 -> String.join(" UNION ALL ", reads);
          case 1 -> returning(choices.percent(70) ? update(near(), gate) : delete(near(), gate));
          case 2 -> returning(part(false));
          default -> returning(choices.percent(50) ? merge(near()) : part(false));
        };
    return "WITH " + String.join(", ", ctes) + " " + body;
  }

  private DmlTable near() {
    return choices.percent(70) ? main : choices.of(tables);
  }

  /// A plain INSERT that nobody reads runs last in MassifDB, so it takes fresh keys only.
  private String part(boolean read) {
    DmlTable table = near();
    if (newerSql && choices.percent(15)) {
      return merge(table);
    }
    return switch (choices.below(8)) {
      case 0 -> read ? insert(table) : insert(table, 2, column -> freshOrConstant(table, column));
      case 1, 2 -> upsert(table);
      case 3, 4 -> delete(table, "");
      default -> update(table, "");
    };
  }

  private String freshOrConstant(DmlTable table, String column) {
    return KEYS.contains(column) ? values.fresh(column) : values.constant(table, column);
  }

  // ---- INSERT, UPDATE, DELETE

  private String insert(DmlTable table) {
    if (choices.percent(70)) {
      return insert(table, choices.between(1, 3), column -> values.constant(table, column));
    }
    return "INSERT INTO %s AS t SELECT %s FROM %s AS o WHERE %s"
        .formatted(
            table.name(),
            row(column -> KEYS.contains(column) ? values.shifted(column, "o") : "o." + column),
            table.name(),
            condition(table, "o"));
  }

  private static String insert(DmlTable table, int rows, UnaryOperator<String> value) {
    return "INSERT INTO " + table.name() + " AS t " + rows(rows, value);
  }

  /// The rows that WHERE leaves out may break any constraint. With these options, the constants of
  /// SQL are fields of CSV.
  private String copy(DmlTable table) {
    String name = table.name();
    List<String> columns =
        Stream.concat(Stream.of("id"), values.some(COLUMNS, 12).stream()).distinct().toList();
    String where =
        switch (choices.below(6)) {
          case 0 -> "";
          case 1 -> " WHERE " + condition(table, name);
          // PostgreSQL 18.6 fails with XX000 on the NOT of a comparison here.
          case 2 -> " WHERE (" + condition(table, name) + ") IS NOT TRUE";
          case 3 -> " WHERE flag OR " + condition(table, name);
          default ->
              " WHERE "
                  + choices.any(
                      "v < 12", "id >= 100", "ref = 1", "up IS NULL", "s LIKE 'k%'", "NULL");
        };
    StringBuilder copy =
        new StringBuilder(
            "COPY %s (%s) FROM STDIN (FORMAT csv, QUOTE '''', NULL 'NULL')%s;\n"
                .formatted(name, String.join(", ", columns), where));
    for (int left = choices.between(1, 6); left > 0; left--) {
      boolean valid = choices.percent(60);
      copy.append(
          columns.stream()
              .map(it -> valid ? values.valid(table, it) : values.constant(table, it))
              .collect(Collectors.joining(",", "", "\n")));
    }
    return copy + Server.END_OF_DATA;
  }

  private static String rows(int count, UnaryOperator<String> value) {
    return IntStream.range(0, count)
        .mapToObj(_ -> "(" + row(value) + ")")
        .collect(Collectors.joining(", ", "VALUES ", ""));
  }

  private static String row(UnaryOperator<String> value) {
    return COLUMNS.stream().map(value).collect(Collectors.joining(", "));
  }

  private String update(DmlTable table, String gate) {
    return "UPDATE %s AS t SET %s%s%s"
        .formatted(table.name(), assignments(table, Keys.ANY, ""), where(table, " FROM "), gate);
  }

  private String changeByKey() {
    String where =
        " WHERE t.id = " + focus + (choices.percent(30) ? " AND " + condition(main, "t") : "");
    return choices.percent(20)
        ? "DELETE FROM " + main.name() + " AS t" + where
        : "UPDATE " + main.name() + " AS t SET " + assignments(main, Keys.ANY, "") + where;
  }

  private String delete(DmlTable table, String gate) {
    return "DELETE FROM " + table.name() + " AS t" + where(table, " USING ") + gate;
  }

  /// A join may find a row several times, but no assignment reads the other table.
  private String where(DmlTable table, String from) {
    if (newerSql && choices.percent(20)) {
      return choices
          .any(
              " WHERE t.ctid IN (SELECT o.ctid FROM %s AS o WHERE %s ORDER BY o.id LIMIT 2)",
              " WHERE t.ctid = ANY (ARRAY(SELECT o.ctid FROM %s AS o WHERE %s))",
              " WHERE t.xmin = (SELECT o.xmin FROM %s AS o WHERE %s ORDER BY o.id LIMIT 1)")
          .formatted(table.name(), condition(table, "o"));
    }
    DmlTable other = choices.of(tables);
    return switch (choices.below(10)) {
      case 0 ->
          "%s%s AS o WHERE o.v = t.v AND %s".formatted(from, other.name(), condition(other, "o"));
      case 1 ->
          " WHERE t.v IN (SELECT o.v FROM %s AS o WHERE %s)"
              .formatted(other.name(), condition(other, "o"));
      default -> " WHERE " + condition(table, "t");
    };
  }

  private String condition(DmlTable table, String alias) {
    return values.condition(table, alias, table.equals(main) ? focus : values.present(table, "id"));
  }

  /// @param source the alias of the source row; empty if there is none
  private String assignments(DmlTable table, Keys keys, String source) {
    List<String> columns =
        values.some(
            switch (keys) {
              case ANY -> COLUMNS;
              case KEPT -> List.of("v", "up");
              case FRESH -> List.of("id", "u", "s", "k", "v");
            },
            3);
    if (columns.contains("id")) {
      columns.remove("up");
    }
    return columns.stream()
        .map(column -> column + " = " + assigned(table, column, keys, source))
        .collect(Collectors.joining(", "));
  }

  private String assigned(DmlTable table, String column, Keys keys, String source) {
    if (KEYS.contains(column) && (keys == Keys.FRESH || choices.percent(55))) {
      return values.shifted(column, "t");
    }
    if (!source.isEmpty() && choices.percent(50)) {
      return source + "." + column;
    }
    return column.equals("v") && choices.percent(50) ? "t.v + 1" : values.constant(table, column);
  }

  // ---- upserts and MERGE

  private String upsert(DmlTable table) {
    DmlTable.Arbiter arbiter = choices.of(table.arbiters());
    Keys keys = choices.any(Keys.values());
    String insert =
        insert(table, sourceRows(keys), column -> source(table, column, arbiter.column(), keys));
    if (choices.percent(25)) {
      return insert + " ON CONFLICT " + choices.any("", arbiter.target() + " ") + "DO NOTHING";
    }
    // Rows of VALUES come in their order, so a later one may take the key of a row that moved.
    return "%s ON CONFLICT %s DO UPDATE SET %s%s"
        .formatted(
            insert,
            arbiter.target(),
            assignments(table, keys, "excluded"),
            choices.any("", "", " WHERE t.v <> excluded.v", " WHERE t.flag"));
  }

  private int sourceRows(Keys keys) {
    return keys == Keys.ANY ? 1 : choices.between(2, 4);
  }

  private String source(DmlTable table, String column, String matched, Keys keys) {
    if (column.equals(matched)) {
      if (choices.percent(40)) {
        return values.fresh(column);
      }
      boolean focused = column.equals("id") && table.equals(main) && choices.percent(40);
      return focused ? focus : values.present(table, column);
    }
    if (keys != Keys.FRESH) {
      return values.constant(table, column);
    }
    return column.equals("up") ? "NULL" : freshOrConstant(table, column);
  }

  private String merge(DmlTable table) {
    boolean bySource = newerSql && choices.percent(40);
    Keys keys = bySource ? choices.any(Keys.KEPT, Keys.FRESH) : choices.any(Keys.values());
    String rows =
        rows(sourceRows(keys), column -> typed(column, source(table, column, "id", keys)));
    StringBuilder merge =
        new StringBuilder(
            "MERGE INTO %s AS t USING (%s) AS o (%s) ON t.id = o.id"
                .formatted(table.name(), rows, row(column -> column)));
    for (int left = choices.between(1, 3); left > 0; left--) {
      boolean always = left == 1 && choices.percent(70);
      merge.append(" WHEN MATCHED");
      merge.append(always ? "" : choices.any(" AND t.flag", " AND o.v > t.v", " AND o.v < 4"));
      merge.append(" THEN ").append(action(table, keys, "o"));
    }
    for (int left = bySource ? choices.between(1, 2) : 0; left > 0; left--) {
      boolean always = left == 1 && choices.percent(15);
      merge.append(" WHEN NOT MATCHED BY SOURCE");
      merge.append(always ? "" : " AND " + condition(table, "t"));
      merge.append(" THEN ").append(action(table, keys, ""));
    }
    if (choices.percent(80)) {
      merge.append(" WHEN NOT MATCHED").append(bySource ? choices.any("", " BY TARGET") : "");
      merge.append(choices.any("", "", " AND o.flag"));
      merge.append(" THEN INSERT VALUES (").append(row(column -> "o." + column)).append(')');
    }
    return merge.toString();
  }

  /// What a MERGE does with a row of its target.
  private String action(DmlTable table, Keys keys, String source) {
    int action = choices.below(10);
    if (action == 0) {
      return "DO NOTHING";
    }
    return action < 4 && keys != Keys.KEPT
        ? "DELETE"
        : "UPDATE SET " + assignments(table, keys, source);
  }

  private static String typed(String column, String value) {
    if (!value.equals("NULL") || column.equals("s")) {
      return value;
    }
    return column.equals("flag") ? "NULL::boolean" : "NULL::int";
  }
}
