package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Choices;
import java.util.ArrayList;
import java.util.List;

/// Generates statements that read a table AS OF SYSTEM TIME, in the form that [CrossPast] plays.
/// They draw from choices of their own, so the rest of a case is the same without them.
final class CrossUndos {
  /// No migration drops these.
  static final String COLUMNS = "id, k, u, pos, s, span, flag, n, ref, refk, code";

  private final CrossDraft draft;
  private final Choices choices;
  private final List<Mark> marks = new ArrayList<>();

  private record Mark(String name, CrossTable table) {}

  CrossUndos(CrossDraft draft, Choices choices) {
    this.draft = draft;
    this.choices = choices;
  }

  /// Adds a step at times.
  void maybeAdd() {
    CrossTable table = choices.of(draft.tables);
    int choice = choices.below(10);
    if (choice < 4 && (choice == 0 || marks.isEmpty())) {
      marks.add(new Mark("mark" + marks.size(), table));
      draft.add(
          "CREATE TEMP TABLE %s AS SELECT %s FROM %s"
              .formatted(marks.getLast().name(), COLUMNS, table.name));
    } else if (choice < 4) {
      // A copy has neither the table's privileges nor its policies, so the superuser reads it.
      draft.add(undo(choices.of(marks)));
    } else if (choice == 4) {
      String source =
          table.views.isEmpty() || choices.percent(50) ? table.name : choices.of(table.views);
      draft.addAs(
          choices.of(CrossDraft.ROLES),
          "(SELECT %s FROM %s%s)"
              .formatted(
                  choices.any("*", "id, k", "count(*)"), source, CrossPast.clause(CrossPast.NOW)));
    }
  }

  private String undo(Mark mark) {
    String table = mark.table().name;
    String past = table + CrossPast.clause(mark.name());
    String id = "id = " + choices.between(1, 6);
    String mistake =
        switch (choices.below(6)) {
          case 0, 1 -> "DELETE FROM " + table + " WHERE " + id + CrossDraft.NEXT;
          case 2 -> "UPDATE " + table + " SET n = 0" + CrossDraft.NEXT;
          default -> "";
        };
    // Rows are numbered in the order in which they are inserted.
    String insert =
        "INSERT INTO %s (%s) SELECT %2$s FROM %s o WHERE %%s ORDER BY ROW(%2$s)::text COLLATE \"C\""
            .formatted(table, COLUMNS, past);
    String one = "(SELECT id, min(k) AS k, max(n) AS n FROM " + past + " GROUP BY id) o";
    String undo =
        switch (choices.below(7)) {
          case 0, 1 -> insert.formatted("id NOT IN (SELECT id FROM " + table + ")");
          case 2 -> insert.formatted(id) + " RETURNING id, n";
          case 3 -> "UPDATE %s r SET n = o.n FROM %s WHERE o.id = r.id".formatted(table, one);
          case 4 ->
              "DELETE FROM %s r USING %s o WHERE o.id = r.id AND o.%s".formatted(table, past, id);
          case 5 ->
              "MERGE INTO %s r USING %s ON o.id = r.id WHEN MATCHED THEN UPDATE SET n = o.n"
                  .formatted(table, one);
          default -> "(SELECT %s FROM %s WHERE k < 3)".formatted(COLUMNS, past);
        };
    return choices.percent(30)
        ? "BEGIN" + CrossDraft.NEXT + mistake + undo + CrossDraft.NEXT + "COMMIT"
        : mistake + undo;
  }
}
