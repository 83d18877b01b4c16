package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.tree.DistinctOn;
import io.massifdb.sqlfrontend.tree.DmlNode;
import io.massifdb.sqlfrontend.tree.FrameEnd;
import io.massifdb.sqlfrontend.tree.LockedName;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import io.massifdb.sqlfrontend.tree.WindowFilter;
import io.massifdb.sqlfrontend.tree.WithTies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/// What must change in a tree before Calcite's validator sees it: LIMIT NULL is no limit, the
/// parameters of LIMIT and OFFSET are bigint, DISTINCT ON and functions that return sets become
/// what Calcite knows, names of types the types.
final class QueryRewrites extends SqlShuttle {
  private static final Set<SqlOperator> TRUTH_TESTS =
      Set.of(
          SqlStdOperatorTable.IS_TRUE,
          SqlStdOperatorTable.IS_NOT_TRUE,
          SqlStdOperatorTable.IS_FALSE,
          SqlStdOperatorTable.IS_NOT_FALSE,
          SqlStdOperatorTable.IS_UNKNOWN,
          SqlStdOperatorTable.IS_NOT_UNKNOWN);

  /// Place of that operand.
  static final int JOIN_CONDITION = 5;

  private final Parameters parameters;
  private final ValidationContext context;

  /// Names of WITH, wherever it stands.
  private final Set<String> queries = new HashSet<>();

  /// Whether `_pg_expandarray` is called, which is gone from the tree when its fields are met.
  private final boolean expandsArray;

  private QueryRewrites(SqlNode root, Parameters parameters, ValidationContext context) {
    this.expandsArray = ExpandArray.isIn(root);
    this.parameters = parameters;
    this.context = context;
  }

  static SqlNode prepare(SqlNode query, Parameters parameters, ValidationContext context) {
    WrittenStars.rewrite(query, context);
    UsingJoins.rewrite(query, context);
    GroupNames.rewrite(query, context);
    HoistedAggregates.rewrite(query, context);
    SqlNode prepared = query.accept(new QueryRewrites(query, parameters, context));
    if (prepared == null) {
      throw new AssertionError("rewriting a query gave nothing");
    }
    return prepared;
  }

  @Override
  public @Nullable SqlNode visit(SqlIdentifier id) {
    if (id instanceof DmlNode change) {
      throw StatementSteps.misplaced(change);
    }
    if (id instanceof LockedName locked && locked.isWritten()) {
      QueryTrees.find(id, context).ifPresent(context.scope()::locks);
    }
    return super.visit(id);
  }

  /// Names of types that users defined are looked up.
  @Override
  public @Nullable SqlNode visit(SqlDataTypeSpec spec) {
    if (!(spec.getTypeNameSpec() instanceof TypeNameSpec name)) {
      return spec;
    }
    try {
      SqlType type = context.resolve(name.type());
      return type.equals(name.type()) ? spec : TypeNameSpec.of(type, spec.getParserPosition());
    } catch (SqlException e) {
      throw Errors.at(e, spec);
    }
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    Work.checkpoint();
    if (call instanceof SqlOrderBy order && CountQueries.areIn(order)) {
      return CountQueries.rewrite(order).accept(this);
    }
    if (ArrayQueries.applies(call)) {
      return ArrayQueries.overSelect(call).accept(this);
    }
    if (CorrelatedValues.applies(call)) {
      return CorrelatedValues.asUnion(call).accept(this);
    }
    if (HypotheticalSets.applies(call)) {
      return HypotheticalSets.asCounts(call).accept(this);
    }
    if (call instanceof SqlWith with) {
      StatementSteps.refuseRepeated(with);
    }
    if (call instanceof SqlWithItem item && item.recursive.booleanValue()) {
      RecursionRules.check(item);
    }
    completeGroups(call);
    rowsAsValues(call);
    SqlCall present = withoutResults(call);
    SqlNode ties = call instanceof SqlOrderBy order ? WithTies.count(order.fetch) : null;
    if (ties != null) {
      present = (SqlCall) TiesRewrite.rewrite((SqlOrderBy) call, ties);
    } else if (call instanceof SqlOrderBy order && DistinctOn.is(order.query)) {
      present = (SqlCall) DistinctOnRewrite.rewrite((SqlSelect) order.query, order);
    } else if (DistinctOn.is(call)) {
      present = (SqlCall) DistinctOnRewrite.rewrite((SqlSelect) call, null);
    }
    if (call instanceof SqlOrderBy order) {
      EqualNames.sorted(order);
    } else if (call.getKind() == SqlKind.AS) {
      if (call.operand(0) instanceof SqlJoin join) {
        present = namedJoin(call, join);
      }
      EqualNames.distinguish(present.operand(0));
    } else if (call instanceof SqlWithItem item && item.columnList == null) {
      EqualNames.distinguish(item.query);
    }
    if (call.getKind() == SqlKind.CAST && isEmptyArray(call.operand(0))) {
      call.setOperand(0, SqlLiteral.createCharString("{}", call.operand(0).getParserPosition()));
    }
    if (call.getKind() == SqlKind.ROLLUP || call.getKind() == SqlKind.CUBE) {
      present = RepeatedKeys.writtenOut(call);
    }
    if (call.getKind() == SqlKind.WITHIN_GROUP) {
      present = OrderedSets.withArgument(call);
    }
    if (call.getKind() == SqlKind.OVER && call.operand(0).getKind() == SqlKind.FILTER) {
      present = WindowFilter.carried(call);
    }
    if (call.getKind() == SqlKind.EXPLICIT_TABLE) {
      // TABLE t: whatever holds for `*` holds for it.
      present =
          QueryTrees.select(
              List.of(SqlIdentifier.star(call.getParserPosition())), call.operand(0), null);
    }
    if (call.getKind() == SqlKind.DOT && call.operand(1) instanceof SqlIdentifier field) {
      if (call.operand(0) instanceof SqlIdentifier row && expandsArray) {
        return ExpandArray.column(row, field.getSimple());
      }
      return SyntaxNodes.field(call.operand(0), field.getSimple(), call.getParserPosition())
          .accept(this);
    }
    boolean nullTest = call.getKind() == SqlKind.IS_NULL || call.getKind() == SqlKind.IS_NOT_NULL;
    if (nullTest && call.operand(0).getKind() == SqlKind.ROW) {
      return ofEachField(call, call.operand(0)).accept(this);
    }
    if (RowDistinction.applies(call)) {
      return RowDistinction.ofEachField(call).accept(this);
    }
    if (call.getKind() == SqlKind.FILTER) {
      call.setOperand(1, condition(call.operand(1)));
    }
    if (call.getOperator() instanceof FrameEnd unit
        && !unit.equals(FrameEnd.RANGE)
        && call.operandCount() == 1
        && call.operand(0) instanceof SqlDynamicParam offset) {
      parameters.suggest(offset.getIndex(), SqlType.INT8);
    }
    if (TRUTH_TESTS.contains(call.getOperator())) {
      call.setOperand(0, condition(call.operand(0)));
    }
    if (call instanceof SqlJoin join && join.getConditionType() == JoinConditionType.ON) {
      join.setOperand(JOIN_CONDITION, condition(join.getCondition()));
    }
    if (present instanceof SqlSelect select) {
      select.setWhere(condition(select.getWhere()));
      select.setHaving(condition(select.getHaving()));
      SetReturningRewrite.rewrite(select);
      JoinConditions.rewrite(select);
    }
    SqlNode visited = super.visit(present);
    if (visited instanceof SqlOrderBy order) {
      return new SqlOrderBy(
          order.getParserPosition(),
          order.query,
          order.orderList,
          count(order.offset),
          count(order.fetch));
    }
    return visited;
  }

  /// JDBC's `{? = call f(?)}` arrives as a call with a parameter of type void for the result, which
  /// is not an argument.
  private SqlCall withoutResults(SqlCall call) {
    if (!(call.getOperator() instanceof SqlUnresolvedFunction)) {
      return call;
    }
    List<SqlNode> arguments = new ArrayList<>(call.getOperandList());
    boolean some = arguments.removeIf(argument -> argument != null && isResult(argument));
    return some ? call.getOperator().createCall(call.getParserPosition(), arguments) : call;
  }

  private boolean isResult(SqlNode argument) {
    return argument instanceof SqlDynamicParam parameter
        && SqlType.VOID.equals(parameters.known(parameter.getIndex()));
  }

  /// `path || ROW(a, b)`.
  private static void rowsAsValues(SqlCall call) {
    for (int i = 0;
        call.getOperator() instanceof SyntaxNodes.UnresolvedOperator && i < call.operandCount();
        i++) {
      if (call.operand(i) instanceof SqlCall row && row.getKind() == SqlKind.ROW) {
        call.setOperand(i, SyntaxNodes.record(row.getOperandList(), row.getParserPosition()));
      }
    }
  }

  /// `ARRAY[]` has no type of its own; the one that it is cast to reads it as text.
  private static boolean isEmptyArray(SqlNode node) {
    return node.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        && ((SqlCall) node).operandCount() == 0;
  }

  private void completeGroups(SqlCall call) {
    switch (call) {
      case SqlWith with ->
          with.withList.forEach(item -> queries.add(((SqlWithItem) item).name.getSimple()));
      case SqlOrderBy order when order.query instanceof SqlSelect select ->
          KeyGroups.complete(select, order.orderList, context, queries);
      case SqlSelect select -> KeyGroups.complete(select, List.of(), context, queries);
      default -> {}
    }
  }

  /// A constant without a type, such as NULL, is a boolean where a condition stands.
  private @Nullable SqlNode condition(@Nullable SqlNode node) {
    if (node instanceof SqlDynamicParam parameter) {
      parameters.suggest(parameter.getIndex(), SqlType.BOOLEAN);
    }
    if (node == null || !CallTyping.isUntyped(node)) {
      return node;
    }
    SqlParserPos pos = node.getParserPosition();
    return SqlStdOperatorTable.CAST.createCall(pos, node, TypeNameSpec.of(SqlType.BOOLEAN, pos));
  }

  /// `(a JOIN b ON …) AS j (x, y)`: a query with a name, which hides those of the tables.
  private static SqlCall namedJoin(SqlCall named, SqlJoin join) {
    List<SqlNode> operands = new ArrayList<>(named.getOperandList());
    operands.set(
        0, QueryTrees.select(List.of(SqlIdentifier.star(join.getParserPosition())), join, null));
    return named.getOperator().createCall(named.getParserPosition(), operands);
  }

  /// A row is null when all of it is, and not null when nothing of it is. Calcite takes a row for a
  /// value that is never null.
  static SqlNode ofEachField(SqlCall test, SqlCall row) {
    SqlNode all = null;
    for (SqlNode field : row.getOperandList()) {
      SqlNode one = test.getOperator().createCall(test.getParserPosition(), field);
      all =
          all == null
              ? one
              : SqlStdOperatorTable.AND.createCall(test.getParserPosition(), all, one);
    }
    return all == null ? SqlLiteral.createBoolean(true, test.getParserPosition()) : all;
  }

  private static boolean isSimple(SqlNode count) {
    return count instanceof SqlDynamicParam || SqlUtil.isLiteral(count);
  }

  private @Nullable SqlNode count(@Nullable SqlNode count) {
    if (count == null || SqlUtil.isNullLiteral(count, false)) {
      return null;
    }
    if (count.getKind() == SqlKind.CAST && isSimple(((SqlCall) count).operand(0))) {
      return count(((SqlCall) count).operand(0));
    }
    if (count instanceof SqlDynamicParam param) {
      parameters.suggest(param.getIndex(), SqlType.INT8);
      return count;
    }
    if (count instanceof SqlLiteral literal && SqlUtil.isLiteral(count)) {
      return literal;
    }
    if (QueryTrees.hasQuery(count)) {
      throw Errors.at(
          new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a sub-query in the OFFSET of WITH TIES is not supported"),
          count);
    }
    SqlParserPos pos = count.getParserPosition();
    return SqlStdOperatorTable.CAST.createCall(pos, count, TypeNameSpec.of(SqlType.INT8, pos));
  }
}
