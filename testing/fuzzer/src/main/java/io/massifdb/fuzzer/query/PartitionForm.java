package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cases.ValueType;
import io.massifdb.fuzzer.query.Scope.Column;
import io.massifdb.fuzzer.query.TableModel.Field;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A table's rows are copied into partitions by generated keys and bounds, changed there, and read
/// under conditions that prune. Each row tells in which partition it lies.
final class PartitionForm {
  private static final Set<ValueType> KEY_TYPES =
      EnumSet.complementOf(
          EnumSet.of(
              ValueType.TIMETZ,
              ValueType.INTERVAL,
              ValueType.JSONB,
              ValueType.INT4_ARRAY,
              ValueType.TEXT_ARRAY));

  private final Choices choices;
  private final QueryGenerator queries;
  private final TableModel table;
  private final List<Tree> statements = new ArrayList<>();
  private final List<Field> keys = new ArrayList<>();

  PartitionForm(Choices choices, QueryGenerator queries, TableModel table) {
    this.choices = choices;
    this.queries = queries;
    this.table = table;
  }

  List<Tree> statements() {
    create("parted", "(LIKE " + table.name() + ")", 2);
    statements.add(sql("INSERT INTO parted SELECT * FROM " + table.name()));
    Field key = choices.of(keys);
    if (choices.percent(30)) {
      statements.add(sql("CREATE INDEX ON parted (" + key.name() + ")"));
    }
    if (choices.percent(60)) {
      String value = key.type().anyValue(choices, key.nullable());
      String change =
          choices.any("DELETE FROM parted", "UPDATE parted SET " + key.name() + " = " + value);
      statements.add(sql(change, Tree.option(" WHERE ", condition(2))));
    }
    statements.add(
        sql(
            "SELECT tableoid::regclass::text, * FROM parted",
            Tree.option(" WHERE ", condition(2))));
    return statements;
  }

  /// A partitioned table whose partitions take every row.
  private void create(String name, String definition, int levels) {
    Field key =
        choices.of(table.columns().stream().filter(it -> KEY_TYPES.contains(it.type())).toList());
    keys.add(key);
    String strategy = choices.any("RANGE", "LIST", "HASH");
    statements.add(
        sql(
            "CREATE TABLE %s %s PARTITION BY %s (%s)"
                .formatted(name, definition, strategy, key.name())));
    List<String> bounds = bounds(strategy, key.type());
    for (int i = 0; i < bounds.size(); i++) {
      String of = "PARTITION OF " + name + " " + bounds.get(i);
      if (levels > 1 && choices.percent(20)) {
        create(name + i, of, levels - 1);
      } else {
        statements.add(sql("CREATE TABLE " + name + i + " " + of));
      }
    }
  }

  private List<String> bounds(String strategy, ValueType type) {
    String one = type.anyValue(choices, false);
    return switch (strategy) {
      case "RANGE" ->
          List.of(
              "FOR VALUES FROM (MINVALUE) TO (" + one + ")",
              "FOR VALUES FROM (" + one + ") TO (MAXVALUE)",
              "DEFAULT");
      case "LIST" ->
          List.of("FOR VALUES IN (" + one + ", " + type.anyValue(choices, true) + ")", "DEFAULT");
      default ->
          List.of(
              "FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
              "FOR VALUES WITH (MODULUS 4, REMAINDER 1)",
              "FOR VALUES WITH (MODULUS 4, REMAINDER 3)");
    };
  }

  private Tree condition(int depth) {
    Field key = choices.of(keys);
    String value = key.type().anyLiteral(choices);
    return switch (choices.below(depth > 0 ? 8 : 6)) {
      case 0, 1, 2 ->
          sql(key.name() + choices.any(" = ", " < ", " <= ", " > ", " >= ", " <> ") + value);
      case 3 -> sql(key.name() + " IN (" + value + ", " + key.type().anyLiteral(choices) + ")");
      case 4 -> sql(key.name() + choices.any(" IS NULL", " IS NOT NULL"));
      case 5 -> {
        List<Column> columns =
            table.columns().stream()
                .map(it -> new Column("parted." + it.name(), it.type(), true))
                .toList();
        yield queries.expressions().condition(Scope.of(columns, List.of()), 2);
      }
      default ->
          sql("(", condition(depth - 1), choices.any(" AND ", " OR "), condition(depth - 1), ")");
    };
  }
}
