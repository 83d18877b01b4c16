package io.massifdb.expression.datatype.search;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operation;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// The query transformations `ts_rewrite` and `querytree`.
final class QueryRewrites {
  private static final Comparator<TsQuery> ORDER =
      Comparator.comparing(
          it -> {
            byte[] datum = it.datum();
            return Arrays.copyOfRange(datum, 8, datum.length - it.terms().size());
          },
          Arrays::compareUnsigned);

  private QueryRewrites() {}

  /// Returns the query without its negations, which an index cannot test.
  static TsQuery indexable(TsQuery query) {
    if (!(query instanceof Operation it)) {
      return query;
    }
    if (it.operator() == Operator.NOT) {
      return new TsQuery.Empty();
    }
    TsQuery left = indexable(it.left());
    TsQuery right = indexable(it.right());
    boolean open = left instanceof TsQuery.Empty || right instanceof TsQuery.Empty;
    return open && it.operator() == Operator.OR
        ? new TsQuery.Empty()
        : TsQuery.join(it.operator(), left, right, it.distance());
  }

  /// The operands of AND and of OR match in any order and grouping.
  static TsQuery rewrite(TsQuery query, TsQuery target, TsQuery substitute) {
    return target instanceof TsQuery.Empty
        ? query
        : replaced(sorted(query), sorted(target), substitute);
  }

  /// One of several rules: it leaves the operands in order, as PostgreSQL does.
  static TsQuery rewriteInTurn(TsQuery query, TsQuery target, TsQuery substitute) {
    return regrouped(sorted(rewrite(query, target, substitute)));
  }

  private static TsQuery regrouped(TsQuery query) {
    if (!(query instanceof Operation it)) {
      return query;
    }
    return commutes(it)
        ? joined(it.operator(), Each.map(operands(it, it.operator()), QueryRewrites::regrouped))
        : new Operation(it.operator(), regrouped(it.left()), regrouped(it.right()), it.distance());
  }

  private static boolean commutes(Operation operation) {
    return operation.operator() == Operator.AND || operation.operator() == Operator.OR;
  }

  private static List<TsQuery> operands(TsQuery query, Operator operator) {
    if (!(query instanceof Operation it) || it.operator() != operator) {
      return new ArrayList<>(List.of(query));
    }
    List<TsQuery> all = operands(it.right(), operator);
    all.addAll(operands(it.left(), operator));
    return all;
  }

  /// Grouped as PostgreSQL groups the operands of one operator.
  private static TsQuery joined(Operator operator, List<TsQuery> operands) {
    List<TsQuery> left = new ArrayList<>(operands);
    while (left.size() > 2) {
      left.set(0, TsQuery.join(operator, left.get(1), left.get(0), 0));
      left.set(1, left.getLast());
      left.removeLast();
    }
    return left.size() == 1 ? left.getFirst() : TsQuery.join(operator, left.get(1), left.get(0), 0);
  }

  private static TsQuery sorted(TsQuery query) {
    if (!(query instanceof Operation it)) {
      return query;
    }
    return commutes(it)
        ? sortedOperands(it).stream()
            .reduce(
                new TsQuery.Empty(), (right, left) -> TsQuery.join(it.operator(), left, right, 0))
        : new Operation(it.operator(), sorted(it.left()), sorted(it.right()), it.distance());
  }

  /// As [#sorted], but no operand leaves its parentheses.
  private static TsQuery sortedInPairs(TsQuery query) {
    if (!(query instanceof Operation it)) {
      return query;
    }
    TsQuery left = sortedInPairs(it.left());
    TsQuery right = sortedInPairs(it.right());
    boolean swaps = commutes(it) && ORDER.compare(right, left) > 0;
    return new Operation(it.operator(), swaps ? right : left, swaps ? left : right, it.distance());
  }

  private static List<TsQuery> sortedOperands(Operation it) {
    Work.checkpoint();
    return operands(it, it.operator()).stream().map(QueryRewrites::sorted).sorted(ORDER).toList();
  }

  private static TsQuery replaced(TsQuery query, TsQuery target, TsQuery substitute) {
    if (ORDER.compare(query, target) == 0) {
      return substitute;
    }
    if (!(query instanceof Operation it)) {
      return query;
    }
    if (!commutes(it)) {
      TsQuery right = replaced(it.right(), target, substitute);
      return it.operator() == Operator.NOT
          ? TsQuery.not(right)
          : TsQuery.join(
              it.operator(), replaced(it.left(), target, substitute), right, it.distance());
    }
    List<TsQuery> rest = operands(it, it.operator());
    List<TsQuery> wanted = operands(target, it.operator());
    boolean part =
        wanted.size() > 1
            && wanted.stream()
                .allMatch(each -> Each.any(rest, own -> ORDER.compare(own, each) == 0));
    if (part) {
      wanted.forEach(each ->
          rest.stream()
              .filter(own -> ORDER.compare(own, each) == 0)
              .findFirst()
              .ifPresent(rest::remove));
    }
    rest.replaceAll(each -> replaced(each, target, substitute));
    if (part) {
      rest.add(sortedInPairs(substitute));
      rest.sort(ORDER);
    }
    return joined(it.operator(), rest);
  }
}
