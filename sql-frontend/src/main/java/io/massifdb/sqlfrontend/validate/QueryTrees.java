package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.tree.LockedName;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// Trees that the binders make, and how they look tables up.
final class QueryTrees {
  private QueryTrees() {}

  /// A fresh tree of a view's text; the validator uses trees up.
  static SqlNode ofView(String query) {
    if (SqlParser.parseOne(query).statement() instanceof Statement.Query(SqlNode node)) {
      return node;
    }
    throw new AssertionError("a view is a query: " + query);
  }

  static Optional<TableDescriptor> find(SqlIdentifier name, ValidationContext context) {
    return context
        .relation(name)
        .filter(TableDescriptor.class::isInstance)
        .map(TableDescriptor.class::cast);
  }

  /// The table that a statement changes.
  static TableDescriptor target(SqlIdentifier name, ValidationContext context) {
    Optional<TableDescriptor> found = find(name, context);
    if (found.isEmpty()) {
      requireNoSequence(name, context);
      String schema = name.names.size() > 1 ? name.names.get(name.names.size() - 2) : "pg_catalog";
      if (context.systemTables().find(schema, name.names.getLast()).isPresent()) {
        throw Errors.at(
            new SqlException(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "permission denied: \"" + name.names.getLast() + "\" is a system catalog"),
            name);
      }
      throw Errors.at(Errors.undefinedTable(String.join(".", context.withoutDatabase(name))), name);
    }
    TableDescriptor table = found.get();
    context.catalog().schema(table.schemaId()).ifPresent(context.scope()::searches);
    if (table.isMaterializedView()) {
      throw Errors.at(
          new SqlException(
              SqlState.WRONG_OBJECT_TYPE,
              "cannot change materialized view \"" + table.name() + "\""),
          name);
    }
    if (table.isView()) {
      throw Errors.at(
          new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot change view \"" + table.name() + "\""),
          name);
    }
    return table;
  }

  private static void requireNoSequence(SqlIdentifier name, ValidationContext context) {
    context
        .relation(name)
        .filter(SequenceDescriptor.class::isInstance)
        .ifPresent(sequence -> {
          throw Errors.at(
              new SqlException(
                  SqlState.WRONG_OBJECT_TYPE, "cannot change sequence \"" + sequence.name() + "\""),
              name);
        });
  }

  static ColumnDescriptor column(TableDescriptor table, SqlIdentifier name) {
    String wanted = name.getSimple();
    return table.visibleColumns().stream()
        .filter(column -> column.name().equals(wanted))
        .findFirst()
        .orElseThrow(() ->
            Errors.at(
                new SqlException(
                    SqlState.UNDEFINED_COLUMN,
                    "column \""
                        + wanted
                        + "\" of relation \""
                        + table.name()
                        + "\" does not exist"),
                name));
  }

  /// The table in FROM, under its alias or its own name.
  static SqlNode table(
      TableDescriptor table, @Nullable SqlIdentifier alias, ValidationContext context) {
    String schema =
        context.catalog().schema(table.schemaId()).map(SchemaDescriptor::name).orElseThrow();
    SqlParserPos pos = alias == null ? SqlParserPos.ZERO : alias.getParserPosition();
    SqlNode name = new SqlIdentifier(List.of(schema, table.name()), pos);
    SqlIdentifier as = alias == null ? new SqlIdentifier(table.name(), pos) : alias;
    return SqlStdOperatorTable.AS.createCall(pos, name, as);
  }

  /// As [#table], for the query that finds the rows which a statement changes.
  static SqlNode lockedTable(
      TableDescriptor table, @Nullable SqlIdentifier alias, ValidationContext context) {
    SqlCall named = (SqlCall) table(table, alias, context);
    named.setOperand(0, LockedName.byChange(named.operand(0)));
    return named;
  }

  static SqlIdentifier reference(String alias, TableDescriptor table, ColumnDescriptor column) {
    return new SqlIdentifier(
        List.of(alias, CatalogTable.columnName(table, column)), SqlParserPos.ZERO);
  }

  static SqlSelect select(List<SqlNode> items, @Nullable SqlNode from, @Nullable SqlNode where) {
    return SyntaxNodes.select(items, from, where, SqlParserPos.ZERO);
  }

  static SqlNode crossJoin(SqlNode left, SqlNode right) {
    SqlParserPos pos = SqlParserPos.ZERO;
    return new SqlJoin(
        pos,
        left,
        SqlLiteral.createBoolean(false, pos),
        JoinType.CROSS.symbol(pos),
        right,
        JoinConditionType.NONE.symbol(pos),
        null);
  }

  static boolean hasQuery(SqlNode expression) {
    return SqlUtil.containsCall(expression, call -> call.isA(SqlKind.QUERY));
  }

  /// Whether there is such a call in the tree, not counting what is inside sub-queries.
  static boolean hasOutsideQueries(SqlNode tree, Predicate<SqlCall> wanted) {
    boolean[] found = new boolean[1];
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            found[0] |= wanted.test(call);
            return found[0] || call.isA(SqlKind.QUERY) ? null : super.visit(call);
          }
        });
    return found[0];
  }

  static SqlNode named(SqlNode expression, String name) {
    SqlParserPos pos = expression.getParserPosition();
    return SqlStdOperatorTable.AS.createCall(pos, expression, new SqlIdentifier(name, pos));
  }

  static SqlNode with(@Nullable SqlNodeList with, SqlNode body) {
    return with == null ? body : new SqlWith(with.getParserPosition(), with, body);
  }

  /// A value on its way into a column: converted by the rules of assignment; DEFAULT is what the
  /// column says.
  static SqlNode assigned(SqlNode value, ColumnDescriptor column) {
    SqlParserPos pos = value.getParserPosition();
    SqlNode source = value;
    if (value.getKind() == SqlKind.DEFAULT) {
      // The value of a generated column is computed when the rest of the row is there.
      source = column.isGenerated() ? SqlLiteral.createNull(pos) : defaultOf(column, pos);
    }
    SqlType type = column.type();
    return SyntaxNodes.ASSIGN.createCall(
        pos, source, TypeNameSpec.of(type, pos), SqlLiteral.createCharString(column.name(), pos));
  }

  static SqlNode defaultOf(ColumnDescriptor column, SqlParserPos pos) {
    String sql = column.defaultSql();
    DomainType domain = column.type().domain();
    if (sql == null && domain != null) {
      sql = domain.defaultSql();
    }
    return sql == null ? SqlLiteral.createNull(pos) : SqlParser.parseExpression(sql).node();
  }
}
