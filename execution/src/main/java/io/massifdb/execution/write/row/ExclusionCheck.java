package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Checks rows against an exclusion constraint, many in one scan of its index. The scan sees the
/// statement's own writes and is validated at commit at every isolation level, so of two concurrent
/// transactions that write conflicting rows only one commits.
///
/// A writer of a few rows first locks and deletes their claim keys ([InvertedLayout#claims]). A
/// transaction that waited for such a lock finds a newer version, continues at a snapshot that
/// contains the other's row, and so fails with 23P01 rather than 40001.
///
/// A conflicting row that another transaction is deleting or updating counts only if it still
/// conflicts when that transaction has ended.
public final class ExclusionCheck {
  /// Above this many rows the check skips the locks, which take memory, and the narrow search,
  /// which takes time.
  private static final int FEW_MAX = 64;

  private final TableLayout table;
  private final IndexLayout index;
  private final InvertedLayout layout;
  private final DataAccess data;
  private final EvaluationContext context;
  private final IndexValues indexValues;
  private final List<BiPredicate<Object, Object>> operators = new ArrayList<>();
  private final List<@Nullable Object[]> noted = new ArrayList<>();

  /// An index span that holds the entries of rows that may conflict with `row`.
  @SuppressWarnings("ArrayRecordComponent")
  private record Probe(KeySpan span, @Nullable Object[] row) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Pair(@Nullable Object[] row, @Nullable Object[] rival) {}

  public ExclusionCheck(
      TableLayout table, IndexLayout index, DataAccess data, EvaluationContext context) {
    this.table = table;
    this.index = index;
    this.layout = Objects.requireNonNull(index.inverted());
    this.data = data;
    this.context = context;
    this.indexValues = new IndexValues(table, List.of(index), context);
    for (InvertedLayout.Part part : layout.parts()) {
      operators.add(
          operator(layout.method().operators().get(operators.size()), part.type(), context));
    }
  }

  private static BiPredicate<Object, Object> operator(
      String name, SqlType type, EvaluationContext context) {
    if (name.equals("=") || name.equals("<>")) {
      return (left, right) -> Comparisons.equal(left, right, type) == name.equals("=");
    }
    List<SqlType> types = List.of(type.withoutModifiers(), type.withoutModifiers());
    Function.Scalar code =
        (Function.Scalar) FunctionLibrary.resolveOrThrow(name, types).function().implementation();
    Function.CallSite site = new Function.CallSite(context, types, SqlType.BOOLEAN);
    return (left, right) -> Boolean.TRUE.equals(code.call(new Object[] {left, right}, site));
  }

  /// Refuses an empty period in a key WITHOUT OVERLAPS. It would overlap nothing, not even itself.
  public static void requirePeriod(TableLayout table, IndexLayout index, @Nullable Object[] row) {
    InvertedLayout layout = index.inverted();
    if (layout == null || !layout.method().withoutOverlaps()) {
      return;
    }
    InvertedLayout.Part period = layout.parts().getLast();
    Object value = row[period.ordinal()];
    if (value != null && RangeType.required(period.type()).ranges(value).isEmpty()) {
      throw new SqlException(
          SqlState.CHECK_VIOLATION,
          "empty WITHOUT OVERLAPS value found in column \"%s\" in relation \"%s\""
              .formatted(table.columns().get(period.ordinal()).name(), table.name()));
    }
  }

  public IndexLayout index() {
    return index;
  }

  /// Queues a row that has been written, or is about to be, for the next check.
  public void note(@Nullable Object[] row) {
    if (index.includes(row)) {
      noted.add(row);
    }
  }

  /// @throws SqlException 23P01
  private void checkNoted() {
    List<@Nullable Object[]> rows = takeNoted();
    for (Pair pair = firstConflict(rows); pair != null; pair = firstConflict(rows)) {
      // A deferred check also notes the rows of others, so either row may be the one that leaves.
      @Nullable Object[] gone =
          leaves(pair.rival, pair.row)
              ? pair.rival
              : leaves(pair.row, pair.rival) ? pair.row : null;
      if (gone == null) {
        Pair blamed = laterFirst(pair, rows);
        throw violation(
                "conflicting key value violates exclusion constraint",
                "Key %s conflicts with existing key %s.",
                blamed.row,
                blamed.rival)
            .showing(table.shown(Each.map(layout.parts(), InvertedLayout.Part::ordinal)));
      }
      Key key = table.primary().key(gone);
      rows.removeIf(row -> table.primary().key(row).equals(key));
    }
  }

  private List<@Nullable Object[]> takeNoted() {
    List<@Nullable Object[]> rows = new ArrayList<>(noted);
    noted.clear();
    return rows;
  }

  private @Nullable Pair firstConflict(List<@Nullable Object[]> rows) {
    return findCandidate(rows, /* earlier= */ false, this::areInConflict);
  }

  /// Whether another transaction takes the stored row out of the way of `other`. May wait for it.
  private boolean leaves(@Nullable Object[] stored, @Nullable Object[] other) {
    Key key = table.primary().key(stored);
    return data.checks()
        .awaitDeparture(
            key,
            value -> {
              @Nullable Object[] newest = stored(key, value);
              return index.includes(newest) && conflict(other, newest);
            });
  }

  /// If both rows are new, the error blames the later one.
  private Pair laterFirst(Pair pair, List<@Nullable Object[]> rows) {
    return rows.indexOf(pair.row) < lastIndexOf(rows, pair.rival)
        ? new Pair(/* row= */ pair.rival, /* rival= */ pair.row)
        : pair;
  }

  /// Like [#checkNoted], but first locks the claim keys, and so may wait.
  void claimAndCheckNoted() {
    if (noted.size() <= FEW_MAX) {
      lockClaims(noted).forEach(key -> data.writes().write(DataWrites.Kind.ROW, key, null));
    }
    if (!noted.isEmpty()) {
      List<Key> keys = Each.map(noted, table.primary()::key);
      data.checks().guardRepeatably(this::checkNoted, keys.size(), () -> checkStored(keys));
    }
  }

  private void checkStored(List<Key> keys) {
    noted.clear(); // a statement that failed may have left some
    List<byte @Nullable []> values = data.reads().read(keys, Specs.check(Locking.NONE)).values();
    for (int i = 0; i < keys.size(); i++) {
      byte[] value = values.get(i);
      if (value != null) {
        note(stored(keys.get(i), value));
      }
    }
    checkNoted();
  }

  private @Nullable Object[] stored(Key key, byte[] value) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    table.primary().decode(key.bytes(), value, row);
    indexValues.ofStored(row);
    return row;
  }

  private List<Key> lockClaims(List<@Nullable Object[]> rows) {
    List<Key> claims =
        rows.stream().flatMap(row -> layout.claims(row).stream()).distinct().sorted().toList();
    if (!claims.isEmpty()) {
      var _ = data.reads().read(claims, Specs.check(Locking.EXCLUSIVE)).values();
    }
    return claims;
  }

  /// Like [#checkNoted], with the error message for rows that predate the constraint.
  public void validateNoted() {
    List<@Nullable Object[]> rows = takeNoted();
    Pair pair = firstConflict(rows);
    if (pair != null) {
      Pair blamed = laterFirst(pair, rows);
      throw violation(
          "could not create exclusion constraint",
          "Key %s conflicts with key %s.",
          blamed.rival,
          blamed.row);
    }
  }

  /// Reports each noted row that has conflicts, with one of the rows that it conflicts with.
  public void findAmongNoted(BiConsumer<@Nullable Object[], @Nullable Object[]> conflicts) {
    List<@Nullable Object[]> rows = takeNoted();
    Set<Key> found = new TreeSet<>();
    forEachCandidate(
        rows,
        (row, rival) -> {
          if (areInConflict(row, rival) && found.add(table.primary().key(row))) {
            conflicts.accept(row, rival);
          }
        });
  }

  private boolean areInConflict(@Nullable Object[] row, @Nullable Object[] rival) {
    return conflict(row, rival) && !table.primary().key(row).equals(table.primary().key(rival));
  }

  private int lastIndexOf(List<@Nullable Object[]> rows, @Nullable Object[] stored) {
    return Each.map(rows, table.primary()::key).lastIndexOf(table.primary().key(stored));
  }

  /// Checks the stored rows that have these values, and the other rows that the same index search
  /// finds.
  ///
  /// @param values each element has a value for every column of the constraint
  public void checkHolders(List<@Nullable Object[]> values) {
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (@Nullable Object[] given : values) {
      @Nullable Object[] row = new @Nullable Object[table.columns().size()];
      for (int i = 0; i < given.length; i++) {
        row[layout.parts().get(i).ordinal()] = given[i];
      }
      rows.add(row);
    }
    forEachCandidate(
        rows,
        (_, stored) -> {
          note(stored);
          if (noted.size() >= Batch.CAPACITY) {
            checkNoted();
          }
        });
    checkNoted();
  }

  /// Whether a row that has not been written conflicts with one that has.
  public boolean forbids(@Nullable Object[] row) {
    if (!index.includes(row)) {
      return false;
    }
    List<@Nullable Object[]> one = Collections.singletonList(row);
    boolean[] found = {false};
    boolean[] left = {false};
    do {
      Claims sinceStart = data.checks().claims();
      List<Key> claims = lockClaims(one);
      // A row that is inserted is checked again.
      data.checks()
          .guardRepeatably(
              () -> {
                Pair pair = findCandidate(one, /* earlier= */ false, this::conflict);
                found[0] = pair != null;
                if (pair != null) {
                  // The transaction that removes the rival may need these keys to insert another.
                  sinceStart.giveBackUnwritten(claims);
                  left[0] = leaves(pair.rival, row);
                }
              },
              0,
              null);
    } while (found[0] && left[0]);
    return found[0];
  }

  /// Whether the row has values under this constraint that its older version, if any, lacks.
  boolean isNewTo(@Nullable Object @Nullable [] oldRow, @Nullable Object[] row) {
    return index.includes(row)
        && (oldRow == null || !index.includes(oldRow) || !layout.agree(oldRow, row));
  }

  /// Reports each row together with the primary key of every row that conflicted with it when the
  /// statement began.
  void findEarlierConflicts(
      List<@Nullable Object[]> rows, BiConsumer<@Nullable Object[], Key> found) {
    for (int from = 0; from < rows.size(); from += Batch.CAPACITY) {
      forEachCandidate(
          rows.subList(from, Math.min(rows.size(), from + Batch.CAPACITY)),
          /* earlier= */ true,
          (row, rival) -> {
            if (conflict(row, rival)) {
              found.accept(row, table.primary().key(rival));
            }
          });
    }
  }

  private void forEachCandidate(
      List<@Nullable Object[]> rows, BiConsumer<@Nullable Object[], @Nullable Object[]> pairs) {
    forEachCandidate(rows, /* earlier= */ false, pairs);
  }

  private void forEachCandidate(
      List<@Nullable Object[]> rows,
      boolean earlier,
      BiConsumer<@Nullable Object[], @Nullable Object[]> pairs) {
    var _ =
        findCandidate(
            rows,
            earlier,
            (row, rival) -> {
              pairs.accept(row, rival);
              return false;
            });
  }

  /// Tests each row with each possibly conflicting stored row, by merging the index entries with
  /// the spans of all rows. Returns the first pair that passes.
  ///
  /// @param earlier whether to read the table without the running statement's writes
  private @Nullable Pair findCandidate(
      List<@Nullable Object[]> rows,
      boolean earlier,
      BiPredicate<@Nullable Object[], @Nullable Object[]> test) {
    List<Probe> probes = new ArrayList<>();
    rows.forEach(row ->
        layout
            .conflictSpans(row, rows.size() <= FEW_MAX, context)
            .forEach(span -> probes.add(new Probe(span, row))));
    if (probes.isEmpty()) {
      return null;
    }
    probes.sort(Comparator.comparing(probe -> probe.span().start()));
    Deque<Probe> ahead = new ArrayDeque<>(probes);
    List<Probe> open = new ArrayList<>();
    KeySpans spans = KeySpans.union(Each.map(probes, Probe::span));
    try (DataReads.Chunks chunks =
        earlier
            ? data.reads().scan(ScanSpec.all(spans))
            : data.reads().scan(ScanSpec.all(spans).asCheck())) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        List<Key> keys = Each.map(chunk.pairs(), entry -> layout.rowKey(entry.key()));
        List<byte @Nullable []> stored =
            keys.isEmpty()
                ? List.of()
                : earlier
                    ? data.reads().read(keys, ReadSpec.PLAIN).values()
                    : data.reads().read(keys, Specs.check(Locking.NONE)).values();
        for (int i = 0; i < keys.size(); i++) {
          context.checkCancelled();
          Key entry = chunk.pairs().get(i).key();
          while (!ahead.isEmpty() && ahead.getFirst().span().start().compareTo(entry) <= 0) {
            open.add(ahead.removeFirst());
          }
          open.removeIf(probe -> !probe.span().contains(entry));
          byte[] value = stored.get(i);
          @Nullable Object[] rival = value == null ? null : stored(keys.get(i), value);
          if (rival == null || !index.includes(rival)) {
            continue;
          }
          for (Probe probe : open) {
            if (test.test(probe.row(), rival)) {
              return new Pair(probe.row(), rival);
            }
          }
        }
      }
    }
    return null;
  }

  private boolean conflict(@Nullable Object[] row, @Nullable Object[] rival) {
    for (int place = 0; place < operators.size(); place++) {
      int ordinal = layout.parts().get(place).ordinal();
      Object left = row[ordinal];
      Object right = rival[ordinal];
      if (left == null || right == null || !operators.get(place).test(left, right)) {
        return false;
      }
    }
    return true;
  }

  private SqlException violation(
      String message, String detail, @Nullable Object[] first, @Nullable Object[] second) {
    RowText text = new RowText(table, context);
    List<Integer> ordinals = Each.map(layout.parts(), InvertedLayout.Part::ordinal);
    return new SqlException(SqlState.EXCLUSION_VIOLATION, message + " \"" + index.name() + "\"")
        .withDetail(detail.formatted(text.columns(ordinals, first), text.columns(ordinals, second)))
        .withSubject(
            new SqlException.Subject(table.schemaName(), table.name(), null, index.name()));
  }
}
