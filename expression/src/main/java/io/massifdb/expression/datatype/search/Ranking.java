package io.massifdb.expression.datatype.search;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operation;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsQuery.Term;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.search.TsVector.Lexeme;
import io.massifdb.expression.search.TsVector.Position;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `ts_rank` and `ts_rank_cd`. Every step has the precision that it has in PostgreSQL, so that the
/// digits agree.
final class Ranking {
  /// Stands for the positions of a stripped lexeme.
  private static final List<Position> SOMEWHERE = List.of(new Position(TsVector.POSITION_MAX, 0));

  private final float[] weights = {0.1f, 0.2f, 0.4f, 1.0f};
  private final TsVector vector;
  private final TsQuery query;
  private final int normalization;

  private record Occurrence(String word, Position position) {}

  Ranking(@Nullable ArrayValue given, TsVector vector, TsQuery query, int normalization) {
    this.vector = vector;
    this.query = query;
    this.normalization = normalization;
    if (given != null) {
      takeWeights(given);
    }
  }

  private void takeWeights(ArrayValue given) {
    if (given.dimensions().size() != 1 || given.size() < weights.length) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          "array of weight "
              + (given.dimensions().size() != 1 ? "must be one-dimensional" : "is too short"));
    }
    for (int i = 0; i < weights.length; i++) {
      if (!(given.values().get(i) instanceof Double weight)) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "array of weight must not contain nulls");
      }
      if (weight > 1) {
        throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "weight out of range");
      }
      weights[i] = weight >= 0 ? weight.floatValue() : weights[i];
    }
  }

  private boolean has(int bit) {
    return (normalization & bit) != 0;
  }

  private int length() {
    return vector.lexemes().stream().mapToInt(it -> Math.max(1, it.positions().size())).sum();
  }

  private static List<Position> positions(Lexeme lexeme) {
    return lexeme.positions().isEmpty() ? SOMEWHERE : lexeme.positions();
  }

  float byFrequency() {
    Map<String, Term> terms = new TreeMap<>(TsVector::compare);
    query.terms().forEach(it -> terms.putIfAbsent(it.word(), it));
    int words = vector.lexemes().size();
    if (words == 0 || terms.isEmpty()) {
      return 0;
    }
    boolean all =
        query instanceof Operation top
            && (top.operator() == Operator.AND || top.operator() == Operator.PHRASE);
    float rank = all && terms.size() > 1 ? closeness(terms.values()) : frequency(terms.values());
    rank = rank < 0 ? 1e-20f : rank;
    rank = has(1) ? (float) (rank / (Math.log(length() + 1) / Math.log(2))) : rank;
    rank = has(2) ? rank / length() : rank;
    rank = has(8) ? rank / words : rank;
    rank = has(16) ? (float) (rank / (Math.log(words + 1) / Math.log(2))) : rank;
    return has(32) ? rank / (rank + 1) : rank;
  }

  /// The n-th occurrence counts 1/n², and the heaviest in full.
  private float frequency(Collection<Term> terms) {
    float rank = 0;
    for (Term term : terms) {
      for (Lexeme lexeme : vector.find(term)) {
        Work.checkpoint();
        float sum = 0;
        float heaviest = -1;
        int heaviestAt = 1;
        int n = 0;
        for (Position position : positions(lexeme)) {
          float weight = weights[position.weight()];
          n++;
          sum += weight / (n * n);
          if (weight > heaviest) {
            heaviest = weight;
            heaviestAt = n;
          }
        }
        rank =
            (float)
                (rank + (heaviest + sum - heaviest / (heaviestAt * heaviestAt)) / 1.64493406685);
      }
    }
    return rank / terms.size();
  }

  private float closeness(Collection<Term> terms) {
    float rank = -1;
    List<Lexeme> earlier = new ArrayList<>();
    for (Term term : terms) {
      Work.checkpoint();
      List<Lexeme> found = vector.find(term);
      for (Lexeme lexeme : found) {
        for (Lexeme other : earlier) {
          rank = withPairs(rank, lexeme, other);
        }
      }
      if (!found.isEmpty()) {
        earlier.add(found.getLast());
      }
    }
    return rank;
  }

  private float withPairs(float before, Lexeme one, Lexeme other) {
    Work.checkpoint();
    float rank = before;
    for (Position first : positions(one)) {
      for (Position second : positions(other)) {
        int distance = Math.abs(first.place() - second.place());
        if (distance != 0 || one.positions().isEmpty() || other.positions().isEmpty()) {
          float near =
              distance == 0 || distance > 100
                  ? 1e-30f
                  : (float) (1 / (1.005 + 0.05 * Math.exp(distance / 1.5 - 2)));
          float pair = (float) Math.sqrt(weights[first.weight()] * weights[second.weight()] * near);
          rank = rank < 0 ? pair : (float) (1 - (1.0 - rank) * (1.0 - pair));
        }
      }
    }
    return rank;
  }

  /// Sums over the covers: the shortest stretches of the document that satisfy the query.
  float byCovers() {
    List<Occurrence> all = occurrences();
    double rank = 0;
    double gaps = 0;
    double lastMiddle = 0;
    int covers = 0;
    for (int begin = 0; ; begin++) {
      int end = begin;
      while (end < all.size() && !satisfies(all.subList(begin, end + 1))) {
        end++;
      }
      if (end >= all.size()) {
        break;
      }
      begin = end;
      while (!satisfies(all.subList(begin, end + 1))) {
        begin--;
      }
      double inverses = 0;
      for (Occurrence each : all.subList(begin, end + 1)) {
        inverses += 1.0 / weights[each.position().weight()];
      }
      int first = all.get(begin).position().place();
      int last = all.get(end).position().place();
      int noise = last - first - (end - begin);
      rank += (end - begin + 1) / inverses / (1 + (noise < 0 ? (end - begin) / 2 : noise));
      double middle = (first + last) / 2.0;
      gaps += covers++ > 0 && middle > lastMiddle ? 1 / (middle - lastMiddle) : 0;
      lastMiddle = middle;
    }
    if (covers == 0) {
      return 0;
    }
    int words = vector.lexemes().size();
    rank /= has(1) ? Math.log(length() + 1) : 1;
    rank /= has(2) ? length() : 1;
    rank /= has(4) && gaps > 0 ? covers / gaps : 1;
    rank /= has(8) ? words : 1;
    rank /= has(16) ? Math.log(words + 1) / Math.log(2) : 1;
    return (float) (has(32) ? rank / (rank + 1) : rank);
  }

  private List<Occurrence> occurrences() {
    SortedSet<Occurrence> all =
        new TreeSet<>(
            Comparator.comparingInt((Occurrence it) -> it.position().place())
                .thenComparingInt(it -> it.position().weight())
                .thenComparing(Occurrence::word, TsVector::compare));
    for (Term term : query.terms()) {
      for (Lexeme lexeme : vector.find(term)) {
        lexeme.positions().stream()
            .filter(it -> term.admits(it.weight()))
            .forEach(it -> all.add(new Occurrence(lexeme.word(), it)));
      }
    }
    return List.copyOf(all);
  }

  private boolean satisfies(List<Occurrence> stretch) {
    Work.checkpoint();
    return Matching.matches(
        query,
        term ->
            stretch.stream()
                .filter(it -> term.covers(it.word()) && term.admits(it.position().weight()))
                .map(it -> it.position().place())
                .collect(Collectors.toCollection(TreeSet::new)));
  }
}
