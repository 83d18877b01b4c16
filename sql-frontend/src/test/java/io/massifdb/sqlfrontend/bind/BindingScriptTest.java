package io.massifdb.sqlfrontend.bind;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Clusters;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.ConflictClause;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.RowExpressions;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.testkit.script.Directive;
import io.massifdb.testkit.script.ScriptRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Statements and what they are bound to: columns, types of parameters, algebra, or the error.
final class BindingScriptTest {
  @ParameterizedTest
  @ValueSource(strings = {"queries.txt", "changes.txt", "errors.txt"})
  void binds(String script) {
    ScriptRunner.run(Path.of("src/test/resources/bind", script), BindingScriptTest::interpret);
  }

  static CatalogSnapshot catalog() {
    TableDescriptor t =
        table(
            20_000,
            "t",
            List.of(
                ColumnDescriptor.of(1, "a", SqlType.INT4, false),
                ColumnDescriptor.of(2, "b", SqlType.TEXT, true),
                ColumnDescriptor.of(3, "c", SqlType.numeric(10, 2), true),
                ColumnDescriptor.of(4, "d", SqlType.TIMESTAMPTZ, true),
                ColumnDescriptor.of(5, "arr", SqlType.array(SqlType.INT4), true)),
            1);
    TableDescriptor u =
        table(
            20_010,
            "u",
            List.of(
                ColumnDescriptor.of(1, "x", SqlType.INT8, true),
                ColumnDescriptor.of(2, "y", SqlType.varchar(10), true).withDefault("'hello'"),
                ColumnDescriptor.of(3, "rowid", SqlType.INT8, false)
                    .withHidden(true)
                    .withDefault("42")),
            3);
    TableDescriptor v =
        TableDescriptor.view(
            20_020,
            5,
            2200,
            "v",
            List.of(
                ColumnDescriptor.of(1, "a2", SqlType.INT4, true),
                ColumnDescriptor.of(2, "n", SqlType.INT8, true)),
            "select a+1 as a2, count(*) as n from t group by a+1",
            Owner.named("root"));
    return CatalogSnapshot.empty()
        .with(new DatabaseDescriptor(5, "test", Owner.named("root"), 1))
        .with(new SchemaDescriptor(2200, 5, "public", Owner.named("root"), 1))
        .with(RoleDescriptor.superuser(10, "root"))
        .with(t)
        .with(u)
        .with(v);
  }

  private static TableDescriptor table(
      long id, String name, List<ColumnDescriptor> columns, int key) {
    return TableDescriptor.table(
        id,
        5,
        2200,
        name,
        columns,
        new IndexDescriptor(
            1,
            id + 1,
            name + "_pkey",
            true,
            List.of(IndexColumn.ascending(key)),
            List.of(),
            SchemaState.PUBLIC,
            true,
            null),
        Owner.named("root"));
  }

  private static Optional<SystemRelation> systemTable(String schema, String name) {
    try (Stream<String> lines = Files.lines(Path.of("src/test/resources/system-tables.txt"))) {
      return lines
          .filter(line -> line.startsWith(schema + " " + name + " "))
          .map(line -> List.of(line.split(" ", -1)))
          .map(words ->
              new SystemRelation(
                  schema,
                  name,
                  Integer.parseInt(words.get(2)),
                  false,
                  Each.map(words.subList(3, words.size()), BindingScriptTest::systemColumn),
                  List.of()))
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SystemColumn systemColumn(String word) {
    String[] parts = word.split("[:!]", -1);
    return new SystemColumn(
        parts[0], requireNonNull(SqlType.fromName(parts[1])), parts.length == 2);
  }

  private static String interpret(Directive directive) {
    Binder binder =
        new Binder(
            BindContext.of(catalog(), 5, (schema, name, _) -> systemTable(schema, name)),
            Clusters.create());
    try {
      Binder.Bound bound = binder.bind(SqlParser.parseOne(directive.input()).statement());
      List<SqlType> parameters = bound.parameterTypes();
      return (parameters.isEmpty() ? "" : "$ " + parameters + "\n") + show(bound.statement());
    } catch (SqlException e) {
      return e.state() + " at " + e.position() + ": " + e.message();
    }
  }

  private static String show(BoundStatement statement) {
    return switch (statement) {
      case BoundStatement.Select select -> show(select.query());
      case BoundStatement.Insert insert ->
          "insert into columns "
              + insert.columnIds()
              + "\n"
              + show(insert.source())
              + show(insert.onConflict())
              + show(insert.returning());
      case BoundStatement.Update update ->
          "update columns "
              + update.assignedColumnIds()
              + "\n"
              + show(update.query())
              + show(update.returning());
      case BoundStatement.Delete delete ->
          "delete\n" + show(delete.query()) + show(delete.returning());
      case BoundStatement.WithSteps steps ->
          steps.steps().stream()
                  .map(step -> "step " + step.name() + "\n" + show(step.statement()))
                  .collect(Collectors.joining())
              + steps.outcome()
              + "\n"
              + show(steps.body());
    };
  }

  private static String show(@Nullable ConflictClause clause) {
    if (clause == null) {
      return "";
    }
    IndexDescriptor arbiter = clause.arbiter();
    BoundStatement.ConflictUpdate update = clause.update();
    return "on conflict "
        + (arbiter == null ? "with any" : arbiter.name())
        + (update == null
            ? " nothing\n"
            : " update "
                + update.assignedColumnIds()
                + "\n"
                + show(update.values().columns(), update.values().values()));
  }

  private static String show(@Nullable RowExpressions returning) {
    return returning == null ? "" : "returning\n" + show(returning.columns(), returning.values());
  }

  private static String show(BoundQuery query) {
    return show(query.columns(), query.rows());
  }

  private static String show(List<Heading> columns, RelNode rows) {
    return columns.stream().map(BindingScriptTest::show).collect(Collectors.joining(", "))
        + "\n"
        // The hash in the name of a row type differs from run to run.
        + RelOptUtil.toString(rows).replaceAll("record#-?\\d+", "record");
  }

  private static String show(Heading column) {
    Heading.Origin origin = column.origin();
    return column.name()
        + " "
        + column.type()
        + (origin == null ? "" : " of " + origin.tableId() + "." + origin.columnId());
  }
}
