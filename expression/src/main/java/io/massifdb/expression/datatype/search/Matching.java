package io.massifdb.expression.datatype.search;

import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operation;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsQuery.Term;
import io.massifdb.expression.search.TsVector;
import io.massifdb.kvapi.admission.Work;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides whether a document satisfies a query.
final class Matching {
  /// A document as a query sees it.
  interface Occurrences {
    /// The term's positions; none if it does not occur, null if it occurs at unknown ones.
    @Nullable SortedSet<Integer> of(Term term);
  }

  /// Where the matches of a part of a phrase end.
  ///
  /// @param negated it matches everywhere else
  /// @param width from a match's first position to its last
  private record Ends(Set<Integer> places, boolean negated, int width) {
    static final Ends NONE = new Ends(Set.of(), false, 0);

    boolean exist() {
      return negated || !places.isEmpty();
    }
  }

  private Matching() {}

  static boolean matches(TsVector vector, TsQuery query) {
    return matches(
        query,
        term -> {
          SortedSet<Integer> places = new TreeSet<>();
          for (TsVector.Lexeme lexeme : vector.find(term)) {
            if (lexeme.positions().isEmpty()) {
              return null;
            }
            for (TsVector.Position position : lexeme.positions()) {
              if (term.admits(position.weight())) {
                places.add(position.place());
              }
            }
          }
          return places;
        });
  }

  static boolean matches(TsQuery query, Occurrences document) {
    Work.checkpoint();
    return switch (query) {
      case TsQuery.Empty _ -> false;
      case Term term -> {
        Set<Integer> places = document.of(term);
        yield places == null || !places.isEmpty();
      }
      case Operation it ->
          switch (it.operator()) {
            case NOT -> !matches(it.right(), document);
            case AND -> matches(it.left(), document) && matches(it.right(), document);
            case OR -> matches(it.left(), document) || matches(it.right(), document);
            case PHRASE -> {
              Ends ends = ends(it, document);
              yield ends != null && ends.exist();
            }
          };
    };
  }

  /// Null when it depends on positions that were stripped.
  private static @Nullable Ends ends(TsQuery query, Occurrences document) {
    Work.checkpoint();
    if (!(query instanceof Operation it)) {
      Set<Integer> places = document.of((Term) query);
      return places == null ? null : new Ends(places, false, 0);
    }
    Ends right = ends(it.right(), document);
    if (it.operator() == Operator.NOT) {
      return right == null ? null : new Ends(right.places(), !right.negated(), right.width());
    }
    Ends left = ends(it.left(), document);
    boolean or = it.operator() == Operator.OR;
    boolean noLeft = left != null && !left.exist();
    boolean noRight = right != null && !right.exist();
    if (or ? noLeft && noRight : noLeft || noRight) {
      return Ends.NONE;
    }
    if (left == null || right == null) {
      return null;
    }
    boolean phrase = it.operator() == Operator.PHRASE;
    int leftWidth = noLeft ? 0 : left.width();
    int rightWidth = noRight ? 0 : right.width();
    int width = phrase ? leftWidth + it.distance() + rightWidth : Math.max(leftWidth, rightWidth);
    int leftShift = width - leftWidth;
    int rightShift = phrase ? 0 : width - rightWidth;
    boolean negated = or ? left.negated() || right.negated() : left.negated() && right.negated();
    Set<Integer> places = new HashSet<>();
    left.places().forEach(place -> places.add(place + leftShift));
    right.places().forEach(place -> places.add(place + rightShift));
    places.removeIf(place -> {
      boolean first = left.places().contains(place - leftShift) != left.negated();
      boolean second = right.places().contains(place - rightShift) != right.negated();
      return (or ? first || second : first && second) == negated;
    });
    return new Ends(places, negated, width);
  }
}
