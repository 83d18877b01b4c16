package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates queries and DML whose results do not depend on the order in which rows are stored.
///
/// - Rows are numbered only in the order of a VALUES list or a series.
/// - An UPDATE assigns constants to the columns of immediate keys. If a new key meets the old key
///   of another updated row, it also meets that row's new key, so every order fails.
/// - A MERGE of several rows changes no key, and inserts only in a case that numbers nothing.
///
/// Each method returns a shape: a supplier of statements that differ only in their literals.
final class CrossStatements {
  private final CrossDraft draft;
  private final Choices choices;
  private final CrossRoutines routines;
  private final CrossRules rules;

  CrossStatements(CrossDraft draft, CrossRoutines routines, CrossRules rules) {
    this.draft = draft;
    this.choices = draft.choices;
    this.routines = routines;
    this.rules = rules;
  }

  Supplier<Tree> any(CrossTable table) {
    if (draft.usesNewerSql(15)) {
      return choices.percent(60) ? newerMerge(table) : bySystemColumns(table);
    }
    return switch (choices.below(20)) {
      case 0, 1, 2, 3 -> insert(table, target(table));
      case 4, 5 -> upsert(table);
      case 6, 7, 8, 9, 10 -> update(table);
      case 11 -> delete(table);
      case 12 -> merge(table);
      case 13 -> () -> Tree.word(routines.change(table, oldId(table)));
      case 14 -> prepared(table);
      case 15 -> choices.percent(50) ? series(table) : handOver(table);
      default -> query(table);
    };
  }

  private String target(CrossTable table) {
    if (!table.views.isEmpty() && choices.percent(45)) {
      return choices.of(table.views);
    }
    return !table.partitions.isEmpty() && choices.percent(10)
        ? choices.of(table.partitions).name()
        : table.name;
  }

  private String oldId(CrossTable table) {
    return Integer.toString(choices.between(1, Math.clamp(table.lastId, 1, 10)));
  }

  private String value(CrossTable table, String column) {
    if (!column.equals("id") && choices.percent(column.equals("k") ? 1 : 8)) {
      return "NULL";
    }
    return switch (column) {
      case "id" -> Integer.toString(++table.lastId);
      case "k" -> Integer.toString(choices.percent(4) ? 5 : choices.below(5));
      case "u", "pos" -> Integer.toString(choices.below(30));
      case "s" ->
          "'"
              + choices.any("a", "A", "b", "B", " b", "ä", "Z", "d")
              + choices.any("", "", "e", "E")
              + "'";
      case "span" -> {
        int lower = choices.below(40);
        yield "'[" + lower + "," + (lower + choices.between(1, 5)) + ")'";
      }
      case "flag" -> choices.any("true", "false");
      case "n" -> Integer.toString(choices.below(20));
      case "ref", "refk" -> Integer.toString(choices.between(1, 3));
      case "code" -> "'" + choices.any("a", "b", "c", "D") + choices.any("", "", " ") + "'";
      default -> choices.of(table.literals);
    };
  }

  private List<String> columns() {
    List<String> columns = new ArrayList<>(List.of("id", "k"));
    for (String column : CrossTable.COLUMNS.subList(2, CrossTable.COLUMNS.size())) {
      if (choices.percent(column.equals("code") ? 30 : 65)) {
        columns.add(column);
      }
    }
    return columns;
  }

  /// A row often has the `k` and `refk` that its `id` and `ref` suggest, so that keys of two
  /// columns meet.
  private String row(CrossTable table, List<String> columns, String id) {
    List<String> values = new ArrayList<>(List.of(id));
    String ref = value(table, "ref");
    for (String column : columns.subList(1, columns.size())) {
      if (column.equals("k") && choices.percent(80)) {
        values.add(Integer.toString(Integer.parseInt(id) % 5));
      } else {
        values.add(column.startsWith("ref") ? ref : value(table, column));
      }
    }
    return "(" + String.join(", ", values) + ")";
  }

  Supplier<Tree> insert(CrossTable table, String target) {
    return insert(table, target, () -> value(table, "id"), Tree.word(""));
  }

  private Supplier<Tree> insert(
      CrossTable table, String target, Supplier<String> id, Tree conflict) {
    List<String> columns = columns();
    int count = choices.any(1, 1, 2, 3);
    Tree returning = returning();
    return () ->
        Tree.node(
            "",
            "INSERT INTO " + target + " AS r (" + String.join(", ", columns) + ") VALUES ",
            Tree.list(
                ", ",
                IntStream.range(0, count)
                    .mapToObj(_ -> Tree.word(row(table, columns, id.get())))
                    .toList()),
            conflict,
            returning);
  }

  private Supplier<Tree> upsert(CrossTable table) {
    Tree conflict =
        table.key.isEmpty() || choices.percent(30)
            ? Tree.word(" ON CONFLICT DO NOTHING")
            : Tree.node(
                "",
                " ON CONFLICT (" + table.key + ") DO UPDATE SET ",
                choices.any("n = r.n + 1", "s = excluded.s", "flag = NOT r.flag", "u = excluded.u"),
                draft.maybe(25, " WHERE r.n < 12"));
    return insert(
        table,
        target(table),
        () -> choices.percent(60) ? oldId(table) : value(table, "id"),
        conflict);
  }

  private Supplier<Tree> series(CrossTable table) {
    String target = target(table);
    Tree returning = returning();
    return () -> {
      table.lastId += 3;
      return Tree.node(
          "",
          "INSERT INTO %s (id, k, u) SELECT i, i %% 5, i + 30 FROM generate_series(%d, %d) i"
              .formatted(target, table.lastId - 2, table.lastId),
          returning);
    };
  }

  private Tree returning() {
    if (draft.usesNewerSql(35)) {
      return Tree.option(
          " RETURNING ",
          choices.any(
              "old.*, new.*", "old::text, new::text", "WITH (OLD AS was) was.n, new.n, id"));
    }
    return draft.maybe(55, " RETURNING " + choices.any("*", "*", "id, n"));
  }

  private Supplier<String> filter(CrossTable table, int percentByKey) {
    if (choices.percent(percentByKey)) {
      return () -> " WHERE id = " + oldId(table);
    }
    String condition =
        choices.percent(15)
            ? "id IN (SELECT ref FROM " + target(draft.table()) + ")"
            : rules.condition();
    return () -> " WHERE " + condition;
  }

  private Supplier<Tree> update(CrossTable table) {
    String target = target(table);
    String column =
        choices.percent(30) ? choices.any("k", "flag", "id") : choices.of(CrossTable.COLUMNS);
    // Through a view, DEFAULT means NULL in PostgreSQL and the table's default in MassifDB.
    String who = table.views.contains(target) ? "who = CURRENT_USER" : "who = DEFAULT";
    String computed = choices.any("n = n + k", "pos = pos + 1", "pos = 29 - pos", who);
    boolean constant = choices.percent(75);
    Supplier<String> filter = filter(table, constant ? 65 : 25);
    boolean all = choices.percent(8);
    Tree returning = returning();
    return () ->
        Tree.node(
            "",
            "UPDATE " + target + " SET ",
            constant ? column + " = " + value(table, column) : computed,
            Tree.option(all ? "" : filter.get()),
            returning);
  }

  /// One row takes a value and gives it up, before or after another row takes it.
  private Supplier<Tree> handOver(CrossTable table) {
    String column = choices.any("u", "pos", "span");
    String update = "UPDATE " + table.name + " SET " + column + " = %s WHERE id = %s";
    return () -> {
      String giver = oldId(table);
      String value = value(table, column);
      draft.add(update.formatted(value, giver));
      List<Tree> both =
          List.of(
              Tree.word(update.formatted(value(table, column), giver)),
              Tree.word(update.formatted(value, oldId(table))));
      return Tree.list(NEXT, choices.percent(70) ? both : both.reversed());
    };
  }

  private Supplier<Tree> delete(CrossTable table) {
    String delete = "DELETE FROM " + target(table);
    Supplier<String> filter = filter(table, 80);
    Tree returning = returning();
    return choices.percent(20)
        ? () ->
            Tree.word("WITH d AS (" + delete + filter.get() + " RETURNING n) SELECT sum(n) FROM d")
        : () -> Tree.node("", delete, Tree.option(filter.get()), returning);
  }

  private Supplier<Tree> merge(CrossTable table) {
    int count = choices.any(1, 1, 3);
    boolean inserts = count == 1 || !draft.has(Feature.NUMBERING);
    List<Tree> clauses = new ArrayList<>();
    if ((count == 1 || !inserts) && choices.percent(50)) {
      clauses.add(Tree.word("WHEN MATCHED AND n > 10 THEN DELETE"));
    }
    String set =
        count == 1 && clauses.isEmpty()
            ? choices.any("k = 3", "flag = true", "u = v")
            : "n = n + v";
    clauses.add(Tree.word("WHEN MATCHED THEN UPDATE SET " + set));
    if (inserts) {
      clauses.add(
          choices.any(0, clauses.size()),
          Tree.word("WHEN NOT MATCHED THEN INSERT (id, k, n) VALUES (v, v % 5, v)"));
    }
    return () -> {
      int first = choices.between(1, table.lastId + 1);
      String source =
          IntStream.range(first, first + count)
              .mapToObj(id -> "(" + id + ")")
              .collect(Collectors.joining(", "));
      return Tree.node(
          "",
          "MERGE INTO " + table.name + " USING (VALUES " + source + ") m (v) ON id = v ",
          Tree.list(
              " ",
              set.startsWith("k") && watchesMovedRows()
                  ? List.of(Tree.word("WHEN MATCHED THEN UPDATE SET n = v"))
                  : clauses));
    };
  }

  /// Changes no key and inserts one row at most, so the order of the rows does not matter.
  private Supplier<Tree> newerMerge(CrossTable table) {
    String target = target(table);
    List<Tree> clauses = new ArrayList<>();
    clauses.add(
        Tree.word("WHEN MATCHED THEN " + choices.any("UPDATE SET n = n + v", "DO NOTHING")));
    if (choices.percent(60)) {
      clauses.add(
          Tree.word(
              "WHEN NOT MATCHED BY SOURCE AND %s THEN %s"
                  .formatted(
                      choices.any("k = 2", "n > 14", "id = 1"),
                      choices.any("UPDATE SET n = 3", "UPDATE SET n = n + 1", "DELETE"))));
    }
    if (choices.percent(50) && !draft.has(Feature.NUMBERING)) {
      clauses.add(Tree.word("WHEN NOT MATCHED BY TARGET THEN INSERT (id, k) VALUES (v, v % 5)"));
    }
    Tree returning =
        draft.maybe(70, " RETURNING merge_action(), ", choices.any("*", "v, old.n, new.n"));
    return () ->
        Tree.node(
            "",
            "MERGE INTO %s USING (SELECT %d AS v) ON id = v "
                .formatted(target, choices.between(1, table.lastId + 1)),
            Tree.list(" ", clauses),
            returning);
  }

  /// The values of `xmin` and `ctid` differ between the servers, so a statement finds them itself.
  private Supplier<Tree> bySystemColumns(CrossTable table) {
    String head = choices.any("UPDATE %s SET n = n + 1", "DELETE FROM %s", "SELECT id, n FROM %s");
    String columns =
        choices.any("id, xmin::text", table.isPartitioned() ? "tableoid, ctid" : "ctid");
    Supplier<String> filter = filter(table, 70);
    return () ->
        Tree.word(
            (head + " WHERE (%2$s) IN (SELECT %2$s FROM %1$s%3$s)")
                .formatted(table.name, columns, filter.get()));
  }

  /// PostgreSQL 15 leaves a row that MERGE moves to another partition out of the transition tables
  /// of UPDATE. The recorded script `crossed-features` covers that case.
  private boolean watchesMovedRows() {
    return draft.defines("log_changed")
        && draft.tables.stream().anyMatch(it -> it.partitionKey.contains("k"));
  }

  private Supplier<Tree> prepared(CrossTable table) {
    String name = draft.newName("q");
    String statement =
        choices.any(
            "SELECT id::bigint, who FROM %s WHERE id >= $1",
            "SELECT count(*) FROM %s WHERE k = $1 - 1",
            "UPDATE %s SET n = n + 1 WHERE id = $1",
            "UPDATE %s SET k = mod($1, 3) WHERE id = $1",
            "INSERT INTO %s (id, k) VALUES ($1 + 40, mod($1, 5))");
    draft.add("PREPARE " + name + " (int) AS " + statement.formatted(target(table)));
    return () -> Tree.word("EXECUTE " + name + " (" + oldId(table) + ")");
  }

  private Supplier<Tree> query(CrossTable table) {
    String from = " FROM " + target(table);
    if (choices.percent(35)) {
      Supplier<String> filter = filter(table, 35);
      Tree lock = draft.maybe(15, " FOR UPDATE");
      return () -> Tree.node("", "SELECT *" + from, Tree.option(filter.get()), lock);
    }
    String query =
        switch (choices.below(8)) {
          case 0 ->
              "SELECT id, rank() OVER (ORDER BY %s)%s"
                  .formatted(
                      choices.percent(50) ? routines.tidy("s") : choices.any("s", "x"), from);
          case 1 -> "SELECT count(*), sum(n)" + from + " GROUP BY " + choices.any("s", "k", "code");
          case 2 ->
              "SELECT a.id, b.id, b.who%s a %s %s b ON %s"
                  .formatted(
                      from,
                      choices.any("JOIN", "LEFT JOIN"),
                      target(draft.table()),
                      choices.any("a.ref = b.id", "a.k = b.k", "a.code = b.code"));
          case 3 -> "SELECT * FROM " + routines.lookup(table) + "(" + choices.below(5) + ")";
          case 4 -> "SELECT * FROM " + routines.config() + " WHERE level = " + routines.signedIn();
          case 5 -> {
            String ticket = routines.ticket();
            yield choices.any(
                    "SELECT sum(" + ticket + ") + sum(" + ticket + ")",
                    "SELECT unnest(ARRAY[" + ticket + "])",
                    "SELECT " + ticket + " - currval('counter')")
                + from;
          }
          case 6 -> "SELECT " + routines.level() + ", " + routines.caller();
          default -> "SELECT tableoid::regclass::text, id FROM " + table.name;
        };
    return () -> Tree.word(query);
  }
}
