package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.NamedQuery;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalRepeatUnion;
import org.apache.calcite.rex.RexNode;

/// A CTE that reads itself: `seed UNION [ALL] step`, where the step runs on the rows of its last
/// iteration until it gives no more.
final class RecursiveCte {
  /// No type widens more often: from smallint by integer, bigint, numeric and real to double.
  private static final int WIDENINGS_MAX = 6;

  private static final Set<String> KEEPING_MODIFIERS = Set.of("coalesce", "greatest", "least");

  private final With.Cte cte;
  private final QueryExpr query;
  private final Scope outer;
  private final Binding binding;
  private boolean wasRead;
  private int widenings;

  RecursiveCte(With.Cte cte, QueryExpr query, Scope outer) {
    this.cte = cte;
    this.query = query;
    this.outer = outer;
    this.binding = outer.binding();
  }

  BoundQuery bind() {
    if (!(query.body() instanceof QueryBody.SetOperation union)
        || union.kind() != QueryBody.SetOperation.Kind.UNION
        || union.operands().size() < 2) {
      String form = "does not have the form non-recursive-term UNION [ALL] recursive-term";
      return asPlainQuery(position ->
          Errors.at(
              cte.position(),
              Errors.INVALID_RECURSION,
              "recursive query \"" + cte.name() + "\" " + form));
    }
    if (!query.order().isEmpty() || query.limit() != null || query.offset() != null) {
      String clause =
          query.order().isEmpty() ? query.limit() == null ? "OFFSET" : "LIMIT" : "ORDER BY";
      return asPlainQuery(position ->
          Errors.at(
              position,
              SqlState.FEATURE_NOT_SUPPORTED,
              clause + " in a recursive query is not implemented"));
    }
    return binding.nested(() -> recursion(union));
  }

  /// Binds without recursion: the apparent self-reference may name a CTE of an inner WITH.
  private BoundQuery asPlainQuery(IntFunction<SqlException> error) {
    return Ctes.named(cte, QueryBinder.bind(query, refusing(error)).finish());
  }

  private Scope refusing(IntFunction<SqlException> error) {
    NamedQuery self =
        position -> {
          throw error.apply(position);
        };
    return outer.defining(Map.of(cte.name(), self));
  }

  private BoundQuery recursion(QueryBody.SetOperation union) {
    RecursionRules rules = new RecursionRules(cte.name());
    Scope shared =
        Ctes.define(
                query.with(),
                List.of(query),
                refusing(position -> rules.misplaced(position, "within its non-recursive term")),
                Ctes.Steps.NONE)
            .child();
    List<OpenQuery> seeds = new ArrayList<>();
    for (QueryExpr operand : union.operands().subList(0, union.operands().size() - 1)) {
      seeds.add(QueryBinder.bind(operand, shared));
    }
    rules.check(union.operands().getLast());
    return iterate(union, Ctes.named(cte, SetOperations.combine(union, seeds)), shared);
  }

  /// Not even a modifier, such as a length, may be lost between the seed and the whole.
  private void requireSameTypes(List<SqlType> ofSeed, List<SqlType> overall, OpenQuery step) {
    for (int i = 0; i < ofSeed.size(); i++) {
      boolean same =
          ofSeed.get(i).sameKind(overall.get(i))
              && (ofSeed.get(i).typmod() == overall.get(i).typmod()
                  || !hasKnownModifier(step.outputs().get(i)));
      if (!same && !binding.isLenient()) {
        throw Errors.at(
            cte.position(),
            new SqlException(
                    SqlState.DATATYPE_MISMATCH,
                    "recursive query \"%s\" column %d has type %s in non-recursive term but type %s overall"
                        .formatted(
                            cte.name(), i + 1, ofSeed.get(i).sqlName(), overall.get(i).sqlName()))
                .withHint("Cast the output of the non-recursive term to the correct type."));
      }
    }
  }

  /// False where PostgreSQL may keep a modifier that the binder drops, as in a subscript or in
  /// GREATEST. Such a step is not refused.
  private static boolean hasKnownModifier(Output output) {
    return output.origin() != null
        || output.value().type().typmod() >= 0
        || switch (output.value().source()) {
          case Expr.Operator _, Expr.Cast _, Expr.Literal _ -> true;
          case Expr.Call call -> !KEEPING_MODIFIERS.contains(call.simpleName());
          case null, default -> false;
        };
  }

  private BoundQuery iterate(QueryBody.SetOperation union, BoundQuery seed, Scope shared) {
    QueryExpr written = union.operands().getLast();
    SearchAndCycle extras = new SearchAndCycle(cte, seed.names(), shared);
    BoundQuery start = extras.ofSeed(seed);
    RelOptTable working =
        Scans.workingTable(
            cte.name(),
            binding.types().row(start.names(), Value.types(OpenQuery.of(shared, start).values())));
    NamedQuery self =
        new NamedQuery() {
          @Override
          public BoundQuery read(int position) {
            wasRead = true;
            return new BoundQuery(Scans.of(binding.cluster(), working), start.columns());
          }

          @Override
          public int hiddenColumns() {
            return start.columns().size() - seed.columns().size();
          }
        };
    OpenQuery step =
        QueryBinder.bind(extras.passingOn(written), shared.defining(Map.of(cte.name(), self)));
    List<OpenQuery> both = List.of(OpenQuery.of(shared, start), step);
    if (!wasRead) {
      return SetOperations.combine(union, both);
    }
    // The working table has the types of the seed, so the seed must have those of the whole.
    List<SqlType> types = SetOperations.types(union, both).subList(0, seed.columns().size());
    OpenQuery first = OpenQuery.of(shared, seed);
    if (!types.equals(Value.types(first.values())) && widenings++ < WIDENINGS_MAX) {
      requireSameTypes(Value.types(first.values()), types, step);
      List<RexNode> values = new ArrayList<>();
      Coercion coercion = new Coercion(binding);
      first.values().forEach(it -> values.add(coercion.explicit(it, types.get(values.size()), 0)));
      return iterate(union, first.finish(values), shared);
    }
    BoundQuery next = extras.ofStep(SetOperations.converted(step, start.types()), start.names());
    RelNode rows = LogicalRepeatUnion.create(start.rows(), next.rows(), union.all(), working);
    return new BoundQuery(
        rows,
        start.columns().stream()
            .map(it -> new Heading(it.name(), it.type(), null, it.codePointCollation()))
            .toList());
  }
}
