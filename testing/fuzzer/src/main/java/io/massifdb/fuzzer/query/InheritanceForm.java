package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.query.Scope.Column;
import io.massifdb.fuzzer.query.TableModel.Field;
import java.util.ArrayList;
import java.util.List;

/// A table's rows are copied into tables that inherit from each other, which are then altered,
/// changed and read. Each row tells in which table it lies.
final class InheritanceForm {
  private final Choices choices;
  private final QueryGenerator queries;
  private final TableModel table;
  private final List<String> tree = new ArrayList<>(List.of("kin"));
  private final List<Tree> statements = new ArrayList<>();

  InheritanceForm(Choices choices, QueryGenerator queries, TableModel table) {
    this.choices = choices;
    this.queries = queries;
    this.table = table;
  }

  List<Tree> statements() {
    statements.add(sql("CREATE TABLE kin (LIKE " + table.name() + ")"));
    fill("kin");
    for (int i = choices.any(1, 2, 3); i > 0; i--) {
      heir("kin" + tree.size());
    }
    for (int i = choices.any(0, 1, 3); i > 0; i--) {
      statements.add(sql("ALTER TABLE " + anyTable() + " " + alteration()));
    }
    Field column = choices.of(table.columns());
    String target = anyTable() + " AS k";
    String change =
        choices.any(
            "DELETE FROM " + target,
            "UPDATE "
                + target
                + " SET "
                + column.name()
                + " = "
                + column.type().anyValue(choices, column.nullable()));
    statements.add(sql(change, Tree.option(" WHERE ", condition())));
    // The serial keys of heirs depend on the order in which their rows were copied.
    String read = anyTable();
    String shown =
        read.endsWith("kin")
            ? "*"
            : String.join(", ", table.columns().stream().map(Field::name).toList());
    statements.add(
        sql(
            "SELECT tableoid::regclass::text, " + shown + " FROM " + read + " AS k",
            Tree.option(" WHERE ", condition())));
    return statements;
  }

  /// Some heirs are stored by a column that their parents lack.
  private void heir(String name) {
    String first = choices.of(tree);
    String second = choices.of(tree);
    String own =
        choices.any(
            "", "note text DEFAULT 'n'", name + "_id serial PRIMARY KEY", "mark int DEFAULT 4");
    statements.add(
        sql(
            "CREATE TABLE %s (%s) INHERITS (%s)"
                .formatted(name, own, first.equals(second) ? first : first + ", " + second)));
    tree.add(name);
    fill(name);
  }

  private void fill(String name) {
    statements.add(
        sql(
            "INSERT INTO " + name + " SELECT * FROM " + table.name() + " AS k",
            Tree.option(" WHERE ", condition())));
  }

  private String anyTable() {
    return (choices.percent(20) ? "ONLY " : "") + (choices.percent(60) ? "kin" : choices.of(tree));
  }

  private String alteration() {
    return choices.any(
        "ADD mark int DEFAULT 7",
        "ADD mark int DEFAULT 7",
        "DROP mark",
        "RENAME mark TO sign",
        "ALTER mark TYPE bigint USING mark + 1",
        "ADD CONSTRAINT small CHECK (mark < 5)",
        "NO INHERIT kin",
        "INHERIT kin");
  }

  private Tree condition() {
    List<Column> columns =
        table.columns().stream().map(it -> new Column("k." + it.name(), it.type(), true)).toList();
    return queries.expressions().condition(Scope.of(columns, List.of()), 2);
  }
}
