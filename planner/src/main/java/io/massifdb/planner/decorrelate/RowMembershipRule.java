package io.massifdb.planner.decorrelate;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Once;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Rewrites `(a, b) IN (SELECT x, y ...)` where false and NULL must be distinguished: in a result,
/// or below NOT.
///
/// A row with a NULL is still unequal to a row that differs in another column. Calcite's rewrite
/// treats it as possibly equal, and delivers a row once for each such match. So this rule asks two
/// questions instead: whether some row is equal, and whether the comparison is unknown for some
/// row.
///
/// In a condition such as `(a IN (SELECT x ...)) = b`, Calcite wrongly assumes that NULL may be
/// replaced by whatever makes the whole false, as below NOT. Wrapping the IN in a CASE prevents
/// that.
public final class RowMembershipRule extends RewriteRule<SingleRel> {
  public RowMembershipRule() {
    super(SingleRel.class, node -> Trees.hasSubQuery(node, query -> !query.operands.isEmpty()));
  }

  @Override
  protected @Nullable RelNode rewrite(SingleRel node) {
    RelNode exact =
        switch (node) {
          case LogicalFilter filter -> new Questions(filter).filter(filter);
          case LogicalProject project -> new Questions(project).project(project);
          default -> node;
        };
    return exact.equals(node) ? null : exact;
  }

  private static final class Questions extends RexShuttle {
    private final RelNode input;
    private final RexBuilder builder;
    private final Set<CorrelationId> variables;

    private Questions(RelNode node) {
      this.input = node.getInput(0);
      this.builder = node.getCluster().getRexBuilder();
      this.variables = new LinkedHashSet<>(node.getVariablesSet());
    }

    /// A conjunct that is just an IN may treat NULL as false, so it stays a join.
    private RelNode filter(LogicalFilter filter) {
      List<RexNode> original = RelOptUtil.conjunctions(filter.getCondition());
      List<RexNode> conjuncts = new ArrayList<>(original);
      conjuncts.replaceAll(it -> it instanceof RexSubQuery ? it : it.accept(this));
      return conjuncts.equals(original) ? filter : Trees.filter(input, conjuncts, variables);
    }

    private RelNode project(LogicalProject project) {
      List<RexNode> projects = new ArrayList<>();
      project.getProjects().forEach(each -> projects.add(each.accept(this)));
      return projects.equals(project.getProjects())
          ? project
          : LogicalProject.create(
              input, project.getHints(), projects, project.getRowType(), variables);
    }

    @Override
    public RexNode visitCall(RexCall call) {
      RexNode visited = super.visitCall(call);
      return switch (call.getKind()) {
        case AND,
            OR,
            NOT,
            IS_TRUE,
            IS_NOT_TRUE,
            IS_FALSE,
            IS_NOT_FALSE,
            IS_NULL,
            IS_NOT_NULL,
            CASE ->
            visited;
        default -> {
          RexCall changed = (RexCall) visited;
          List<RexNode> operands = changed.getOperands().stream().map(this::value).toList();
          yield operands.equals(changed.getOperands())
              ? changed
              : changed.clone(changed.getType(), operands);
        }
      };
    }

    private RexNode value(RexNode operand) {
      return operand instanceof RexSubQuery query
              && (query.getKind() == SqlKind.IN || query.getKind() == SqlKind.SOME)
          ? builder.makeCall(
              query.getType(),
              SqlStdOperatorTable.CASE,
              List.of(builder.makeLiteral(true), query, builder.makeNullLiteral(query.getType())))
          : operand;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery query) {
      if (query.getKind() != SqlKind.IN || query.operands.size() < 2 || !mayBeUnknown(query)) {
        return query;
      }
      List<RexNode> outer = outerValues(query);
      List<RexNode> equalities = new ArrayList<>();
      for (int i = 0; i < outer.size(); i++) {
        equalities.add(
            builder.makeCall(
                SqlStdOperatorTable.EQUALS, outer.get(i), builder.makeInputRef(query.rel, i)));
      }
      RexNode equal = builder.makeCall(SqlStdOperatorTable.AND, equalities);
      RexNode unclear =
          builder.makeCall(
              query.getType(),
              SqlStdOperatorTable.CASE,
              List.of(
                  isUnknownForSomeRow(query.rel, outer, equal),
                  builder.makeNullLiteral(query.getType()),
                  builder.makeLiteral(false)));
      return builder.makeCall(
          query.getType(),
          SqlStdOperatorTable.OR,
          List.of(unclear, RexSubQuery.exists(LogicalFilter.create(query.rel, equal))));
    }

    /// No hash table can answer this, so it runs for each outer row. But a comparison is unknown
    /// only if one side has a NULL. So the inner rows with a NULL are found once, and only an outer
    /// row with a NULL scans all inner rows.
    private RexNode isUnknownForSomeRow(RelNode rows, List<RexNode> outer, RexNode equal) {
      RexNode unknown = builder.makeCall(SqlStdOperatorTable.IS_NULL, equal);
      List<RexNode> inner = Trees.columns(rows);
      if (!Trees.isClosed(rows)
          || Volatility.isVolatile(rows)
          || Trees.locks(rows)
          || Each.any(inner, Questions::isRecord)
          || Each.any(outer, Questions::isRecord)) {
        return RexSubQuery.exists(LogicalFilter.create(rows, unknown));
      }
      RelNode incomplete = new Once(LogicalFilter.create(rows, hasNull(inner)));
      return builder.makeCall(
          SqlStdOperatorTable.OR,
          RexSubQuery.exists(LogicalFilter.create(incomplete, unknown)),
          RexSubQuery.exists(new Gate(LogicalFilter.create(rows, unknown), hasNull(outer))));
    }

    /// IS NULL of a record looks at its fields.
    private static boolean isRecord(RexNode value) {
      return RelTypes.toSqlType(value.getType()).kind() == TypeKind.RECORD;
    }

    private RexNode hasNull(List<RexNode> values) {
      return builder.makeCall(
          SqlStdOperatorTable.OR,
          Each.map(values, value -> builder.makeCall(SqlStdOperatorTable.IS_NULL, value)));
    }

    private static boolean mayBeUnknown(RexSubQuery query) {
      return query.operands.stream().anyMatch(it -> it.getType().isNullable())
          || query.rel.getRowType().getFieldList().stream()
              .anyMatch(it -> it.getType().isNullable());
    }

    /// The operands as the query reads them, by a variable for the outer row.
    private List<RexNode> outerValues(RexSubQuery query) {
      RexNode outerRow = builder.makeCorrel(input.getRowType(), variable(query.rel));
      RexShuttle outer =
          new RexShuttle() {
            @Override
            public RexNode visitInputRef(RexInputRef column) {
              return builder.makeFieldAccess(outerRow, column.getIndex());
            }
          };
      return outer.apply(query.operands);
    }

    /// A query may read the enclosing row through only one variable, so this returns its existing
    /// one or else a new one.
    private CorrelationId variable(RelNode query) {
      for (CorrelationId used : RelOptUtil.getVariablesUsed(query)) {
        if (variables.contains(used)) {
          return used;
        }
      }
      CorrelationId added = input.getCluster().createCorrel();
      variables.add(added);
      return added;
    }
  }
}
