package io.massifdb.planner.rule;

import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Runs the sub-query of `ORDER BY embedding <-> (SELECT …) LIMIT n` first, and then the search
/// with its result as an outer value. That is a constant for the scan, so the ranges can compute
/// the distances, or an index can answer. A join with the sub-query's row would allow neither.
///
/// The sub-query thus runs even if the table is empty, as it does in PostgreSQL for an index scan.
public final class QueryEmbeddingRule extends RewriteRule<LogicalSort> {
  /// These may leave an operand unevaluated, so that its error must not be raised.
  private static final Set<SqlKind> LAZY =
      Set.of(SqlKind.CASE, SqlKind.COALESCE, SqlKind.AND, SqlKind.OR);

  public QueryEmbeddingRule() {
    super(LogicalSort.class, sort -> query(sort) != null && !Trees.locks(sort));
  }

  /// The sub-query in the first key of a sort with a limit; null if there is none that fits.
  private static @Nullable RexSubQuery query(Sort sort) {
    List<Integer> keys = sort.getCollation().getKeys();
    return sort.fetch != null
            && !keys.isEmpty()
            && sort.getInput().stripped() instanceof Project project
        ? query(project.getProjects().get(keys.getFirst()))
        : null;
  }

  private static @Nullable RexSubQuery query(RexNode value) {
    if (value instanceof RexSubQuery query) {
      return query.isA(SqlKind.SCALAR_QUERY)
              && RelTypes.toSqlType(query.getType()).kind().isEmbedding()
              && Trees.variables(query).isEmpty()
              && !Volatility.isVolatile(query.rel)
              && !Trees.locks(query.rel)
          ? query
          : null;
    }
    if (value instanceof RexCall call && !(call instanceof RexOver) && !call.isA(LAZY)) {
      for (RexNode operand : call.getOperands()) {
        RexSubQuery found = query(operand);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  @Override
  protected @Nullable RelNode rewrite(LogicalSort sort) {
    RexSubQuery query = query(sort);
    if (query == null) {
      return null;
    }
    RexBuilder builder = sort.getCluster().getRexBuilder();
    RelNode one = Trees.project(LogicalValues.createOneRow(sort.getCluster()), List.of(query));
    CorrelationId outer = sort.getCluster().createCorrel();
    RexNode embedding = builder.makeFieldAccess(builder.makeCorrel(one.getRowType(), outer), 0);
    RexShuttle replacement =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery other) {
            return other.equals(query) ? embedding : other;
          }
        };
    RelNode search = Trees.withInputs(Trees.detached(sort), it -> replaced(it, replacement));
    RelNode pairs =
        LogicalCorrelate.create(
            one, search, List.of(), outer, ImmutableBitSet.of(0), JoinRelType.INNER);
    List<RexNode> columns = Trees.columns(pairs);
    // A join promises no order.
    return LogicalSort.create(
        Trees.project(pairs, columns.subList(1, columns.size())), sort.getCollation(), null, null);
  }

  /// The select list and the WHERE often repeat the distance.
  private static RelNode replaced(RelNode node, RexShuttle replacement) {
    return node instanceof Project || node instanceof Filter
        ? Trees.withInputs(node, it -> replaced(it, replacement)).accept(replacement)
        : node;
  }
}
