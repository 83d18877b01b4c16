package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.TableEntries;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// The expressions that belong to a table or a domain: defaults, checks, generated columns, keys of
/// indexes. They see the table's row at most, and take no privilege.
public final class TableExpressions {
  private TableExpressions() {}

  /// @param column whose value it becomes; null when it keeps its type
  public static BoundStatement.RowExpressions bind(
      Expr expression,
      Clause clause,
      @Nullable TableDescriptor table,
      @Nullable ColumnDescriptor column,
      Scope outer) {
    Scope scope = Scope.root(outer.binding(), AccessLog.NONE).in(clause);
    RelOptCluster cluster = scope.binding().cluster();
    Rows row =
        table == null
            ? Rows.one(scope)
            : scope.rows(new InputRow(cluster, Scans.rowType(cluster, table)));
    ExpressionBinder expressions =
        new ExpressionBinder(table == null ? scope : scope(table, row.columns(), scope));
    RexNode value =
        switch (clause) {
          case CHECK -> expressions.condition(expression, "CHECK");
          case POLICY -> expressions.condition(expression, "POLICY");
          case INDEX_PREDICATE -> expressions.condition(expression, "WHERE");
          default ->
              column == null
                  ? expressions.coercion().resolveUnknown(expressions.bind(expression))
                  : assigned(expressions.bind(expression), column, scope.binding());
        };
    return of(row, List.of(value));
  }

  /// Returns a scope in which the table's own expressions see `row`.
  static Scope scope(TableDescriptor table, List<Column> row, Scope around) {
    String schema =
        around
            .binding()
            .context()
            .catalog()
            .schema(table.schemaId())
            .map(SchemaDescriptor::name)
            .orElse("");
    RangeEntry.Stored relation = new RangeEntry.Stored(table.id(), schema, table, AccessLog.NONE);
    return around.seeing(Namespace.of(TableEntries.of(table.name(), null, row, relation, around)));
  }

  public static BoundStatement.RowExpressions valueCondition(
      Expr condition, SqlType type, Scope scope) {
    Binding binding = scope.binding();
    Heading value =
        new Heading("value", type.plain(), null, binding.codePointCollations().of(type));
    Rows row =
        scope.rows(
            new InputRow(
                binding.cluster(), binding.types().row(List.of(value.name()), List.of(type))));
    Scope inside =
        scope
            .in(Clause.CHECK)
            .seeing(Namespace.of(RangeEntry.of("", null, List.of(value), row.columns())));
    return of(row, List.of(new ExpressionBinder(inside).condition(condition, "CHECK")));
  }

  static BoundStatement.RowExpressions of(Rows row, List<RexNode> values) {
    List<Heading> headings = new ArrayList<>();
    values.forEach(it ->
        headings.add(
            new Heading("value" + headings.size(), TypeFactory.sqlType(it.getType()), null)));
    return new BoundStatement.RowExpressions(
        row.project(values, headings.stream().map(Heading::name).toList()), headings);
  }

  public static BoundStatement.NewRow newRow(TableDescriptor table, Binding binding) {
    Scope scope = Scope.root(binding, AccessLog.NONE);
    List<BoundStatement.Generated> generated = new ArrayList<>();
    for (ColumnDescriptor column : table.columns()) {
      if (column.isGenerated() && !column.hidden()) {
        Expr value = parse(requireNonNull(column.defaultSql()));
        generated.add(
            new BoundStatement.Generated(
                column, bind(value, Clause.GENERATED, table, column, scope)));
      }
    }
    List<BoundStatement.Check> checks = new ArrayList<>();
    for (ColumnDescriptor column : table.columns()) {
      if (column.isComputedOnRead() && column.rejectsNull()) {
        Expr present = parse(StoredText.column(column.id()) + " IS NOT NULL");
        checks.add(
            new BoundStatement.Check(
                column.name(),
                CheckKind.NOT_NULL,
                bind(present, Clause.CHECK, table, null, scope)));
      }
    }
    // PostgreSQL documents this order, and applications tell errors by the constraint's name.
    for (CheckConstraint check :
        table.checks().stream()
            .filter(CheckConstraint::enforced)
            .sorted(Comparator.comparing(CheckConstraint::name))
            .toList()) {
      Expr condition = parse(check.expressionSql());
      checks.add(
          new BoundStatement.Check(
              check.name(),
              CheckKind.CONSTRAINT,
              bind(condition, Clause.CHECK, table, null, scope)));
    }
    return new BoundStatement.NewRow(generated, checks);
  }

  /// Returns the column's default. A generated column gets NULL here and is computed once the rest
  /// of the row is known.
  static RexNode defaultOf(ColumnDescriptor column, Binding binding) {
    String sql = column.defaultSql();
    DomainType domain = column.type().domain();
    if (sql == null && domain != null) {
      sql = domain.defaultSql();
    }
    if (column.isGenerated()) {
      return binding.nullOf(column.type());
    }
    Value value =
        sql == null
            ? Value.of(binding.nullOf(SqlType.UNKNOWN))
            : new ExpressionBinder(Scope.root(binding, AccessLog.NONE).in(Clause.DEFAULT))
                .bind(parse(sql));
    RexNode result = assigned(value, column, binding);
    return column.filling().isIdentity() ? IdentityDefault.of(result, binding) : result;
  }

  static RexNode assigned(Value value, ColumnDescriptor column, Binding binding) {
    return new Coercion(binding).assign(value, column.type(), column.name());
  }

  static Expr parse(String sql) {
    return SqlParser.parseExpression(sql).node();
  }
}
