package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;

/// Adds at times a step on a family of tables that inherit, with samples of their rows and a column
/// of transaction ids. The family has its own tables, because the statements of a case count on
/// keys that no child repeats.
///
/// @param choices of its own, so that the rest of a case is the same without these steps
record CrossLineage(CrossDraft draft, Choices choices) {
  private static final int ROUNDS_PER_STEP = 6;

  /// @param mayReshape whether the step may define or alter tables
  void maybeAdd(boolean mayReshape) {
    if (choices.below(ROUNDS_PER_STEP) != 0 || !(mayReshape || draft.defines("kin"))) {
      return;
    }
    define();
    String step = mayReshape && choices.percent(35) ? migration() : statement();
    draft.add(
        choices.percent(50) ? step : "SET ROLE " + choices.of(CrossDraft.ROLES) + NEXT + step);
  }

  /// Only the parent is open to all, so the others reach the children's rows through it alone.
  private void define() {
    var _ =
        draft.once(
            "kin",
            "CREATE TABLE kin (id int PRIMARY KEY, n int DEFAULT 1 CHECK (n < 50), at xid8)",
            "CREATE TABLE kin_child (note text DEFAULT 'c', PRIMARY KEY (id)) INHERITS (kin)",
            "CREATE TABLE kin_grandchild (PRIMARY KEY (id)) INHERITS (kin_child)",
            "CREATE INDEX ON kin_child (at)",
            "INSERT INTO kin VALUES (1, 1, '7'), (2, 2, NULL)",
            "INSERT INTO kin_child VALUES (2, 3, '18446744073709551615'), (3, 4, '9')",
            "INSERT INTO kin_grandchild VALUES (3, 5, '7'), (4, 6, '4294967296')",
            "GRANT ALL ON kin TO PUBLIC",
            "CREATE POLICY small ON kin USING (n <> 4)");
  }

  private String table() {
    return choices.any("kin", "kin", "ONLY kin", "kin_child", "ONLY kin_child");
  }

  private String statement() {
    String where =
        choices.any("id = " + choices.between(1, 4), "at > '8'", "n % 2 = 0", "at IS NULL", "true");
    String sample = choices.any("", " TABLESAMPLE BERNOULLI (100)", " TABLESAMPLE SYSTEM (0)");
    return switch (choices.below(6)) {
      case 0, 1 ->
          "SELECT tableoid::regclass::text, * FROM %s%s WHERE %s".formatted(table(), sample, where);
      case 2, 3 ->
          "UPDATE %s SET %s WHERE %s RETURNING tableoid::regclass::text, id, n"
              .formatted(table(), choices.any("n = n + 11", "n = DEFAULT", "at = '8'"), where);
      case 4 -> "DELETE FROM %s WHERE id = %d".formatted(table(), choices.between(1, 4));
      default ->
          "INSERT INTO %s (id) SELECT %d WHERE pg_xact_status(pg_current_xact_id()) = 'in progress'"
              .formatted(choices.any("kin", "kin_child"), choices.between(1, 9));
    };
  }

  private String migration() {
    return "ALTER TABLE "
        + choices.any(
            table() + " ADD more int DEFAULT 3",
            table() + " DROP more",
            table() + " ALTER n TYPE bigint",
            table() + " ALTER n SET DEFAULT 4",
            table() + " ADD CONSTRAINT low CHECK (n < 20)",
            "kin ENABLE ROW LEVEL SECURITY",
            "kin_grandchild NO INHERIT kin_child",
            "kin_grandchild INHERIT kin");
  }
}
