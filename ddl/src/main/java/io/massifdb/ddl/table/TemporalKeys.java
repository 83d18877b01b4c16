package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.index.IndexMethods;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Defines a PRIMARY KEY or UNIQUE that is WITHOUT OVERLAPS. It is an exclusion constraint that
/// compares the period by `&&` and the other columns by `=`.
final class TemporalKeys {
  private TemporalKeys() {}

  static SchemaChange add(
      TableDescriptor table, TableConstraint.TemporalKey key, DdlContext context) {
    List<ColumnDescriptor> columns = columns(table, key);
    SchemaChange change = SchemaChange.of(context.catalog());
    if (key.primary()) {
      ConstraintChanges.requireNoPrimaryKey(table);
      change = NotNullConstraints.forPrimaryKey(table, columns, context);
    }
    change =
        change.then(
            IndexDefinition.exclusion(
                change.catalog().table(table.id()).orElseThrow(),
                exclusion(table, key, context),
                context.with(change.catalog())));
    TableDescriptor indexed = change.catalog().table(table.id()).orElseThrow();
    IndexDescriptor index = indexed.indexes().getLast();
    IndexDescriptor marked =
        index
            .asConstraint(key.primary())
            .withMethod(requireNonNull(index.method()).asTemporalKey());
    return change.then(SchemaChange.of(change.catalog().with(indexed.withIndexChanged(marked))));
  }

  private static List<ColumnDescriptor> columns(
      TableDescriptor table, TableConstraint.TemporalKey key) {
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (SqlIdentifier name : key.columns()) {
      ColumnDescriptor column = DdlContext.column(table, name);
      if (columns.contains(column)) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN,
            "column \"%s\" appears twice in %s constraint"
                .formatted(column.name(), key.primary() ? "primary key" : "unique"));
      }
      columns.add(column);
    }
    IndexMethods.requirePeriod(columns.getLast().name(), columns.getLast().type());
    if (columns.size() < 2) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "constraint using WITHOUT OVERLAPS needs at least two columns");
    }
    return columns;
  }

  private static TableConstraint.Exclusion exclusion(
      TableDescriptor table, TableConstraint.TemporalKey key, DdlContext context) {
    List<String> operators = new ArrayList<>(Collections.nCopies(key.columns().size() - 1, "="));
    operators.add("&&");
    return new TableConstraint.Exclusion(
        name(table, key, context),
        "gist",
        Each.map(key.columns(), TemporalKeys::element),
        operators,
        key.include(),
        key.options(),
        null,
        key.timing());
  }

  private static Statement.IndexElement element(SqlIdentifier column) {
    return new Statement.IndexElement(
        column,
        SqlParser.parseExpression(Quoting.identifier(last(column))),
        null,
        Map.of(),
        false,
        false);
  }

  private static SqlIdentifier name(
      TableDescriptor table, TableConstraint.TemporalKey key, DdlContext context) {
    SqlIdentifier given = key.name();
    if (given != null) {
      return given;
    }
    List<String> parts =
        key.primary()
            ? List.of()
            : Stream.concat(key.columns().stream(), key.include().stream())
                .map(DdlContext::last)
                .toList();
    return new SqlIdentifier(
        context.freeName(
            table.schemaId(), table.name(), parts, key.primary() ? "pkey" : "key", List.of()),
        SqlParserPos.ZERO);
  }
}
