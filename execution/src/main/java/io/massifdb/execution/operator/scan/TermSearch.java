package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.Locking;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers a query over the keys of inverted indexes ([InvertedLayout#overKeys]) in bounded memory.
/// The entries of one term are in the order of the rows and are read a page at a time; those of
/// several are sorted, on disk if need be.
final class TermSearch {
  /// Further conditions of an AND are checked only on the fetched rows.
  private static final int INTERSECTED_MAX = 12;

  private static final int PAGE_MIN = 64;
  private static final int PAGE_MAX = 4096;
  private static final byte[] NOTHING = {};

  private final InvertedLayout layout;
  private final ExecutionContext context;
  private long entries;

  /// @param layout the layout of any inverted index of the table
  TermSearch(InvertedLayout layout, ExecutionContext context) {
    this.layout = layout;
    this.context = context;
  }

  long entries() {
    return entries;
  }

  /// @param query not [TermQuery#ALL]
  Postings postings(TermQuery query) {
    return postings(query, context.memory().operatorBytes() / 4);
  }

  private Postings postings(TermQuery query, long bytesMax) {
    return switch (query) {
      case TermQuery.Constant _ -> _ -> null;
      case TermQuery.Span span ->
          span.isOneTerm()
              ? new OfTerm(new Key(span.first()))
              : new Sorted(1, List.of(span), bytesMax);
      case TermQuery.AtLeast(int count, List<TermQuery> queries) when count == queries.size() -> {
        // Single terms come first: when they agree on no row, nothing is sorted.
        List<TermQuery> chosen =
            queries.stream()
                .sorted(Comparator.comparing(it -> !isOneTerm(it)))
                .limit(INTERSECTED_MAX)
                .toList();
        yield new Postings.Intersection(
            Each.map(chosen, it -> postings(it, bytesMax / chosen.size())));
      }
      case TermQuery.AtLeast(int count, List<TermQuery> queries) -> {
        boolean countable =
            Each.all(queries, TermSearch::isOneTerm)
                && Set.copyOf(queries).size() == queries.size();
        yield new Sorted(countable ? count : 1, queries, bytesMax);
      }
    };
  }

  static boolean answersExactly(TermQuery query) {
    return switch (query) {
      case TermQuery.Constant _ -> query.equals(TermQuery.NONE);
      case TermQuery.Span span -> InvertedLayout.isUncut(span);
      case TermQuery.AtLeast(int count, List<TermQuery> queries) ->
          (count == 1 || (count == queries.size() && count <= INTERSECTED_MAX))
              && Each.all(queries, TermSearch::answersExactly);
    };
  }

  private static boolean isOneTerm(TermQuery query) {
    return query instanceof TermQuery.Span span && span.isOneTerm();
  }

  /// @param limit 0 = all
  private void read(KeySpans spans, int limit, Consumer<Key> rows) {
    try (DataReads.Chunks chunks =
        context.data().reads().scan(Specs.scan(spans, false, null, limit, Locking.NONE))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        context.evaluation().checkCancelled();
        entries += chunk.pairs().size();
        chunk.pairs().forEach(entry -> rows.accept(layout.rowKey(entry.key())));
      }
    }
  }

  private final class OfTerm implements Postings {
    private final Key term;
    private final Deque<Key> page = new ArrayDeque<>();
    private int pageSize = PAGE_MIN;
    private int seeksInPage;
    private boolean lastPage;

    OfTerm(Key term) {
      this.term = term;
    }

    @Override
    public @Nullable Key seek(Key least) {
      while (!page.isEmpty() && page.getFirst().compareTo(least) < 0) {
        page.removeFirst();
      }
      if (page.isEmpty() && !lastPage) {
        // Pages grow while they save requests.
        pageSize = Math.clamp(seeksInPage > 2 ? 4L * pageSize : pageSize / 2, PAGE_MIN, PAGE_MAX);
        seeksInPage = 0;
        read(
            KeySpans.of(new KeySpan(layout.entryKey(term, least), term.prefixEnd())),
            pageSize,
            page::add);
        lastPage = page.size() < pageSize;
      }
      seeksInPage++;
      return page.peekFirst();
    }
  }

  /// The rows that at least `count` of the queries find.
  private final class Sorted implements Postings {
    private final int count;
    private final List<TermQuery> queries;
    private final long bytesMax;
    private final EntrySorter sorter;
    private @Nullable Supplier<@Nullable KeyValue> sorted;
    private @Nullable Key current;

    Sorted(int count, List<TermQuery> queries, long bytesMax) {
      this.count = count;
      this.queries = queries;
      this.bytesMax = bytesMax;
      this.sorter = new EntrySorter(context.memory(), bytesMax / 2, context.spill());
    }

    @Override
    public @Nullable Key seek(Key least) {
      if (current != null && current.compareTo(least) >= 0) {
        return current;
      }
      if (sorted == null) {
        sorted = sort();
      }
      int times = 0;
      for (KeyValue next = sorted.get(); next != null; next = sorted.get()) {
        Work.checkpoint();
        times = next.key().equals(current) ? times + 1 : 1;
        current = next.key();
        if (times == count && current.compareTo(least) >= 0) {
          return current;
        }
      }
      current = null;
      return null;
    }

    private Supplier<@Nullable KeyValue> sort() {
      List<KeySpan> spans = new ArrayList<>();
      for (TermQuery query : queries) {
        if (query instanceof TermQuery.Span span) {
          spans.add(InvertedLayout.keysOf(span));
          continue;
        }
        try (Postings rows = postings(query, bytesMax / 2)) {
          for (Key row = rows.seek(layout.rowPrefix()); row != null; row = rows.seek(row.next())) {
            sorter.add(row, NOTHING);
          }
        }
      }
      if (!spans.isEmpty()) {
        read(KeySpans.union(spans), 0, row -> sorter.add(row, NOTHING));
      }
      return sorter.cursor();
    }

    @Override
    public void close() {
      sorter.close();
    }
  }
}
