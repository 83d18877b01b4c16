package io.massifdb.expression.inverted;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Which terms a row must have to be a candidate. Make queries with the static methods, which
/// simplify them.
public sealed interface TermQuery {
  /// The terms say nothing: every row is a candidate, also one without terms.
  TermQuery ALL = Constant.ALL;

  TermQuery NONE = Constant.NONE;

  enum Constant implements TermQuery {
    ALL,
    NONE
  }

  /// Has a term from `first` to `last` in unsigned order, both included.
  ///
  /// @param extended or a term that begins with `last`
  @SuppressWarnings("ArrayRecordComponent")
  record Span(byte[] first, byte[] last, boolean extended) implements TermQuery {
    public boolean isOneTerm() {
      return !extended && Arrays.equals(first, last);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Span span
          && Arrays.equals(first, span.first)
          && Arrays.equals(last, span.last)
          && extended == span.extended;
    }

    @Override
    public int hashCode() {
      return 31 * Arrays.hashCode(first) + Arrays.hashCode(last);
    }
  }

  /// Satisfies at least `count` of the queries: one for OR, all for AND.
  record AtLeast(int count, List<TermQuery> queries) implements TermQuery {
    public AtLeast {
      queries = List.copyOf(queries);
    }
  }

  static TermQuery term(byte[] term) {
    return new Span(term, term, false);
  }

  /// The term that is the text in UTF-8.
  static TermQuery term(String text) {
    return term(text.getBytes(StandardCharsets.UTF_8));
  }

  static TermQuery prefix(byte[] prefix) {
    return new Span(prefix, prefix, true);
  }

  /// Any term from `first` to `last`, both included.
  static TermQuery span(byte[] first, byte[] last) {
    return Arrays.compareUnsigned(first, last) > 0 ? NONE : new Span(first, last, false);
  }

  static TermQuery and(List<TermQuery> queries) {
    Set<TermQuery> parts = new LinkedHashSet<>();
    for (TermQuery query : queries) {
      if (query instanceof AtLeast(int count, List<TermQuery> inner) && count == inner.size()) {
        parts.addAll(inner);
      } else {
        parts.add(query);
      }
    }
    return atLeast(parts.size(), List.copyOf(parts));
  }

  static TermQuery or(List<TermQuery> queries) {
    Set<TermQuery> parts = new LinkedHashSet<>();
    for (TermQuery query : queries) {
      if (query instanceof AtLeast(int count, List<TermQuery> inner) && count == 1) {
        parts.addAll(inner);
      } else {
        parts.add(query);
      }
    }
    return atLeast(1, List.copyOf(parts));
  }

  static TermQuery atLeast(int count, List<TermQuery> queries) {
    List<TermQuery> open = new ArrayList<>();
    int needed = count;
    for (TermQuery query : queries) {
      if (query.equals(ALL)) {
        needed--;
      } else if (!query.equals(NONE)) {
        open.add(query);
      }
    }
    if (needed <= 0) {
      return ALL;
    }
    if (needed > open.size()) {
      return NONE;
    }
    return open.size() == 1 ? open.getFirst() : new AtLeast(needed, open);
  }
}
