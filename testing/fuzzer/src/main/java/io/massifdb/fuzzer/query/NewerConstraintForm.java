package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;

/// Changes of two tables with temporal keys, between which constraints are switched off, added as
/// NOT VALID and validated. A routine turns each error into its code, so the case goes on after it.
final class NewerConstraintForm {
  private static final String COVERED =
      "CONSTRAINT covered FOREIGN KEY (id, PERIOD valid) REFERENCES terms (id, PERIOD valid)";

  private static final String TRIED =
      """
      CREATE FUNCTION tried(statement text) RETURNS text LANGUAGE plpgsql AS $$
      BEGIN EXECUTE statement; RETURN 'ok'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$\
      """;

  private final Choices choices;
  private final boolean multirange;

  NewerConstraintForm(Choices choices) {
    this.choices = choices;
    this.multirange = choices.percent(30);
  }

  List<Tree> statements() {
    String columns =
        "id int4range, valid " + (multirange ? "int4multirange" : "int4range") + ", note int";
    List<Tree> statements = new ArrayList<>();
    statements.add(sql(TRIED));
    statements.add(
        sql(
            "CREATE TABLE terms (%s, %s (id, valid WITHOUT OVERLAPS))"
                .formatted(columns, choices.any("PRIMARY KEY", "UNIQUE"))));
    statements.add(
        sql(
            "CREATE TABLE uses (%s CHECK (note > 1) NOT ENFORCED, %s%s)"
                .formatted(columns, COVERED, choices.any("", " MATCH FULL"))));
    for (int left = choices.between(8, 30); left > 0; left--) {
      statements.add(sql("SELECT tried($s$" + change() + "$s$)"));
    }
    statements.add(
        sql(
            "SELECT id::text, valid::text FROM terms WHERE id = %s AND valid && %s"
                .formatted(id(), period())));
    statements.add(sql("SELECT id::text, valid::text, note IS NULL FROM uses"));
    return statements;
  }

  /// Each statement can violate one constraint at most, since the servers check in other orders.
  private String change() {
    String row = "(%s, %s, %s)".formatted(id(), period(), choices.any("1", "2", "NULL"));
    return switch (choices.below(10)) {
      case 0, 1, 2 ->
          "INSERT INTO terms VALUES " + row + choices.any("", " ON CONFLICT DO NOTHING");
      case 3, 4, 5 -> "INSERT INTO uses VALUES " + row;
      case 6 ->
          "DELETE FROM %s WHERE valid && %s".formatted(choices.any("terms", "uses"), period());
      case 7 ->
          "UPDATE terms SET valid = %s WHERE id = %s AND valid @> %d"
              .formatted(period(), id(), choices.below(8));
      // PostgreSQL 18.6 accepts partly covered periods in ALTER CONSTRAINT ... ENFORCED.
      case 8 ->
          "ALTER TABLE uses "
              + choices.any(
                  "ALTER CONSTRAINT covered NOT ENFORCED",
                  "DROP CONSTRAINT covered, ADD " + COVERED);
      default ->
          "ALTER TABLE uses "
              + choices.any(
                  "ADD CONSTRAINT noted NOT NULL note NOT VALID",
                  "VALIDATE CONSTRAINT noted",
                  "DROP CONSTRAINT noted");
    };
  }

  private String id() {
    return choices.percent(5) ? "NULL" : choices.any("'[1,2)'", "'[1,2)'", "'[2,3)'");
  }

  private String period() {
    return multirange ? "int4multirange(%s, %s)".formatted(range(), range()) : range();
  }

  private String range() {
    int from = choices.below(8);
    return "int4range(%d, %s)"
        .formatted(from, choices.percent(10) ? "NULL" : from + choices.below(5));
  }
}
