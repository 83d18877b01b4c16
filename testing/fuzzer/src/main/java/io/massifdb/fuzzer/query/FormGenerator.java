package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cases.ValueType;
import io.massifdb.fuzzer.query.FromGenerator.From;
import io.massifdb.fuzzer.query.Scope.Column;
import io.massifdb.fuzzer.query.TableModel.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One case of a [Form], around parts from [QueryGenerator]. What it creates or changes is rolled
/// back. Made for one case and then thrown away.
public final class FormGenerator {
  private static final String NEXT = "nextval('s')";

  private final Choices choices;
  private final List<TableModel> tables;
  private final QueryGenerator queries;

  /// The table that the case is about, as `t`.
  private final TableModel table;

  private final Scope row;

  public FormGenerator(Choices choices, Dialect dialect, List<TableModel> tables) {
    this.choices = choices;
    this.tables = tables;
    this.queries = new QueryGenerator(choices, dialect, tables, false);
    this.table = choices.of(tables);
    this.row =
        Scope.of(
            table.columns().stream()
                .map(it -> new Column("t." + it.name(), it.type(), true))
                .toList(),
            List.of());
  }

  public Case of(Form form) {
    List<Tree> statements =
        switch (form) {
          case SET_FUNCTIONS -> List.of(setFunction());
          case INVERTED_INDEXES -> new InvertedIndexForm(choices).statements();
          case SEARCH -> new SearchForm(choices).statements();
          case POLICIES -> new PolicyForm(choices, queries, table, tables).statements();
          case ROUTINES -> new RoutineForm(choices, queries, table, row).statements();
          case TYPES -> new TypeForm(choices).statements();
          case MIXED_COMPARISONS -> new MixedComparisonForm(choices).statements();
          case SYSTEM_COLUMNS -> new SystemColumnForm(choices).statements();
          case RECORDS -> records();
          case TRIGGERS -> new TriggerForm(choices).statements();
          case PARTITIONS -> new PartitionForm(choices, queries, table).statements();
          case INHERITANCE -> new InheritanceForm(choices, queries, table).statements();
          case VOLATILE_CALLS ->
              List.of(
                  sql("CREATE SEQUENCE s"),
                  volatileQuery(),
                  sql("SELECT " + NEXT + " - 1 AS calls"));
          case VIEWS_AND_DDL -> viewAndDdl();
          case NEWER_VALUES -> new NewerValueForm(choices).statements();
          case NEWER_CONSTRAINTS -> new NewerConstraintForm(choices).statements();
          case SQL_JSON -> new SqlJsonForm(choices).statements();
          case EQUAL_VALUES -> new EqualValueForm(choices).statements();
        };
    return new Case(
        new Tree.Listed(";\n", statements, 1),
        statements.size() > 1,
        false,
        queries.twins(),
        false);
  }

  private Tree from() {
    return sql(" FROM " + table.name() + " AS t");
  }

  private Tree fromWhere() {
    return choices.percent(50) ? from() : sql(from(), Tree.option(" WHERE ", condition()));
  }

  private Tree condition() {
    return queries.expressions().condition(row, 2);
  }

  private Tree anyValue() {
    return queries.expressions().value(queries.types(1).getFirst(), row, 2);
  }

  /// A total order of the table's rows.
  private String byKey() {
    return table.columns().subList(0, table.keys()).stream()
        .map(it -> "t." + it.name() + choices.any("", " DESC"))
        .collect(Collectors.joining(", ", " ORDER BY ", ""));
  }

  // ---- set-returning functions

  private Tree setFunction() {
    Scope none = Scope.of(List.of(), List.of());
    String ordinality = choices.any("", " WITH ORDINALITY");
    return switch (choices.below(6)) {
      case 0 -> sql("SELECT * FROM ", call(none), ordinality);
      case 1 -> sql("SELECT t.id, f.*", from(), ", ", call(row), ordinality + " AS f");
      case 2 -> sql("SELECT t.id, f.*", from(), " LEFT JOIN ", call(row), " AS f ON true");
      case 3 -> sql("SELECT t.id, ", call(row), fromWhere());
      case 4 -> sql("SELECT ", call(row), ", ", call(row), fromWhere());
      default -> sql("SELECT t.id, (SELECT count(*) FROM ", call(row), ")", fromWhere());
    };
  }

  /// Generates a call that returns few rows in a defined order.
  private Tree call(Scope scope) {
    return switch (choices.below(4)) {
      case 0 -> sql("generate_series(1, ", scalar(ValueType.INT4, scope), " % 4)");
      case 1 -> sql("generate_series(", scalar(ValueType.INT4, scope), " % 3, 3)");
      case 2 -> sql("unnest(", scalar(ValueType.INT4_ARRAY, scope), ")");
      default -> {
        Tree rows = queries.query(List.of(ValueType.INT4), scope.seenFromInside(), 0, false);
        yield sql("unnest(ARRAY(", rows, " ORDER BY 1 LIMIT 3))");
      }
    };
  }

  private Tree scalar(ValueType type, Scope scope) {
    Tree query = queries.scalar(type, scope);
    return sql("(", Objects.requireNonNullElse(query, sql("SELECT " + type.plain())), ")");
  }

  // ---- records

  private List<Tree> records() {
    Tree rows = sql(" FROM (SELECT t AS r", fromWhere(), ") AS q");
    String field = choices.of(table.columns()).name();
    if (choices.percent(25)) {
      return List.of(
          sql("CREATE TABLE copied (LIKE " + table.name() + ")"),
          sql("INSERT INTO copied SELECT (r).*", rows),
          sql("SELECT * FROM copied"));
    }
    return List.of(
        switch (choices.below(7)) {
          case 0 -> sql("SELECT (t).*", fromWhere());
          case 1 -> sql("SELECT (r).*", rows);
          case 2 -> sql("SELECT (r)." + field + ", (q.r).*", rows);
          case 3 -> sql("SELECT (ROW(", anyValue(), ", ", anyValue(), ")).*", fromWhere());
          case 4 -> sql("SELECT ((SELECT t", fromWhere(), byKey() + " LIMIT 1)).*");
          case 5 ->
              sql("SELECT (jsonb_each(jsonb_build_object('a', t.id, 'b', 1))).*", fromWhere());
          default ->
              sql(
                  "SELECT n, r IS NULL, (r).* FROM generate_series(0, 3) AS n LEFT JOIN (SELECT t"
                      + " AS r",
                  fromWhere(),
                  ") AS q ON (r).id = n");
        });
  }

  // ---- volatile calls

  /// Neither its rows nor the number of its calls depend on the plan that PostgreSQL chooses.
  private Tree volatileQuery() {
    String limit = choices.any("", " LIMIT 2", " LIMIT 2 OFFSET 1", " OFFSET 2");
    Tree numbered = sql("(SELECT t.id, " + NEXT + " AS n", fromWhere(), ")");
    return switch (choices.below(9)) {
      case 0 -> {
        From from = queries.from(List.of());
        yield sql("SELECT count(*) FROM (SELECT " + NEXT + " FROM ", from.tree(), ") AS q");
      }
      case 1 -> sql("SELECT ", anyValue(), ", " + NEXT, fromWhere(), byKey(), Tree.option(limit));
      case 2 -> sql("SELECT n + n, n FROM ", numbered, " AS q WHERE n > 1 AND n < 5");
      case 3 -> sql("SELECT id FROM ", numbered, " AS q ORDER BY id, n DESC LIMIT 2");
      case 4 -> sql("WITH w AS ", numbered, " SELECT count(*) FROM w", choices.any("", ", w AS x"));
      case 5 ->
          sql("SELECT count(CASE WHEN ", condition(), " THEN ", drawn(), " END)", fromWhere());
      case 6 -> sql("SELECT count(", drawn(), ") FILTER (WHERE ", condition(), ")", fromWhere());
      case 7 -> sql("SELECT count(coalesce(nullif(t.id % 3, 0), ", drawn(), "))", fromWhere());
      default -> sql("SELECT count(*) FROM (", numbered, " UNION ALL ", numbered, ") AS q");
    };
  }

  /// One call for each row, or one for the statement.
  private String drawn() {
    return choices.any(NEXT, "(SELECT " + NEXT + ")", "(SELECT " + NEXT + " + t.id % 2)");
  }

  // ---- views and DDL

  private List<Tree> viewAndDdl() {
    List<Tree> statements = new ArrayList<>();
    statements.add(sql("CREATE VIEW v", view()));
    boolean layered = choices.percent(25);
    if (layered) {
      statements.add(sql("CREATE VIEW above AS SELECT * FROM v"));
    }
    for (int i = choices.between(1, 3); i > 0; i--) {
      statements.add(sql(ddl(choices.percent(60) ? table : choices.of(tables), i)));
    }
    statements.add(sql("SELECT viewname::text FROM pg_views WHERE schemaname = current_schema()"));
    statements.add(sql("SELECT * FROM " + (layered ? "above" : "v")));
    return statements;
  }

  private Tree view() {
    String other = choices.of(tables).name();
    return switch (choices.below(6)) {
      case 0 -> sql(" AS SELECT *", fromWhere());
      case 1 -> sql(" AS SELECT q.* FROM (SELECT *", fromWhere(), ") AS q");
      case 2 ->
          sql(
              " AS SELECT *",
              from(),
              " NATURAL JOIN (SELECT DISTINCT id, 1 AS x1 FROM " + other + ") AS o");
      // Names without a table, which a new column or a table of that name must not capture.
      case 3 ->
          sql(
              " AS SELECT id, n AS " + other + ", (SELECT count(*) + n FROM " + other + ") AS m",
              from(),
              ", generate_series(1, 2) AS n");
      default -> {
        List<ValueType> types = queries.types(choices.between(1, 3));
        String names =
            IntStream.rangeClosed(1, types.size())
                .mapToObj(i -> "x" + i)
                .collect(Collectors.joining(", "));
        yield sql(" (" + names + ") AS ", queries.query(types, List.of(), 2, true));
      }
    };
  }

  /// It may fail, for a view that depends on it or for what the one before did.
  private String ddl(TableModel target, int number) {
    String alter = "ALTER TABLE " + target.name();
    Field any = choices.of(target.columns());
    Field free = choices.of(target.columns().subList(target.keys(), target.columns().size()));
    String name = choices.any("x1", "n", "id2", "c7", "t", "text", "fresh" + number);
    String cascade = choices.any("", " CASCADE", " CASCADE");
    return switch (choices.below(8)) {
      case 0, 1 -> alter + " ADD COLUMN " + name + " int4" + choices.any("", " DEFAULT 7");
      case 2, 3 -> alter + " RENAME COLUMN " + any.name() + " TO " + name;
      case 4 -> alter + " RENAME TO " + choices.any("a0", "q", "renamed" + number);
      case 5, 6 -> alter + " DROP COLUMN " + free.name() + cascade;
      default -> "DROP TABLE " + target.name() + cascade;
    };
  }
}
