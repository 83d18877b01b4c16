package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.query.Scope.Column;
import java.util.ArrayList;
import java.util.List;

/// A table gets policies with generated conditions; then a role without BYPASSRLS reads and writes.
final class PolicyForm {
  private final Choices choices;
  private final QueryGenerator queries;
  private final TableModel table;
  private final List<TableModel> tables;

  PolicyForm(Choices choices, QueryGenerator queries, TableModel table, List<TableModel> tables) {
    this.tables = tables;
    this.choices = choices;
    this.queries = queries;
    this.table = table;
  }

  List<Tree> statements() {
    String name = table.name();
    String names = String.join(", ", tables.stream().map(TableModel::name).toList());
    List<Tree> statements = new ArrayList<>();
    statements.add(sql("CREATE TABLE guarded AS SELECT * FROM " + name));
    statements.add(sql("CREATE ROLE fuzz_restricted"));
    statements.add(sql("GRANT USAGE ON SCHEMA fuzz TO fuzz_restricted"));
    statements.add(sql("GRANT ALL ON " + names + ", guarded TO fuzz_restricted"));
    statements.add(sql("ALTER TABLE guarded ENABLE ROW LEVEL SECURITY"));
    for (int i = choices.between(1, 3); i > 0; i--) {
      String kind =
          choices.any("", "", " AS RESTRICTIVE")
              + choices.any("", " FOR SELECT", " FOR UPDATE", " FOR DELETE");
      statements.add(
          sql("CREATE POLICY p" + i + " ON guarded" + kind + " USING (", condition(), ")"));
    }
    statements.add(sql("SET LOCAL ROLE fuzz_restricted"));
    statements.add(
        sql(
            choices.any("DELETE FROM guarded", "UPDATE guarded SET id = id + 1000"),
            Tree.option(" WHERE ", condition())));
    if (choices.percent(30)) {
      // Policies for SELECT apply only if the MERGE reads a column.
      statements.add(
          sql(
              "MERGE INTO guarded USING (VALUES (1)) s ON "
                  + choices.any("true", "id IS NOT NULL")
                  + " WHEN MATCHED THEN DELETE"));
    }
    statements.add(sql("SELECT * FROM guarded", Tree.option(" WHERE ", condition())));
    return statements;
  }

  private Tree condition() {
    List<Column> columns =
        table.columns().stream()
            .map(it -> new Column("guarded." + it.name(), it.type(), true))
            .toList();
    return queries.expressions().condition(Scope.of(columns, List.of()), 2);
  }
}
