package io.massifdb.simulation.workload;

import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Checks what consumers of one change stream receive against what the writers did. Consumers may
/// overlap and go back: what comes again must be the same, and nothing may turn up late.
final class ChangeHistory {
  private final String name;
  private final Map<Long, Written> written;
  private final TreeMap<Long, Delivered> stream = new TreeMap<>();
  private final Map<Long, Long> positionsByTag = new TreeMap<>();
  private final Map<Row, Long> mirror = new TreeMap<>();
  private long reached;

  /// Every row holds the tag of the transaction that wrote it last.
  record Row(String table, long id) implements Comparable<Row> {
    @Override
    public int compareTo(Row other) {
      return table.equals(other.table) ? Long.compare(id, other.id) : table.compareTo(other.table);
    }

    @Override
    public String toString() {
      return table + "/" + id;
    }
  }

  /// Null: the row does not exist.
  record RowChange(@Nullable Long before, @Nullable Long after) {}

  /// A transaction as a consumer got it.
  ///
  /// @param rows the net changes
  /// @param order the row of each change, for a consumer that is promised their order
  record Delivered(Set<String> truncated, Map<Row, RowChange> rows, List<Row> order) {
    Delivered() {
      this(new TreeSet<>(), new TreeMap<>(), new ArrayList<>());
    }

    void add(Row row, RowChange change) {
      if (rows.put(row, change) != null) {
        throw new InvariantViolation("a transaction changes " + row + " twice");
      }
    }

    /// A row may change again, but only from what its last change left.
    void addInOrder(Row row, RowChange change) {
      order.add(row);
      RowChange earlier = rows.remove(row);
      if (earlier != null && !Objects.equals(earlier.after(), change.before())) {
        throw new InvariantViolation(change + " of " + row + " comes after " + earlier);
      }
      Long before = earlier == null ? change.before() : earlier.before();
      if (before != null || change.after() != null) {
        rows.put(row, new RowChange(before, change.after()));
      }
    }

    void truncate(String table) {
      truncated.add(table);
      rows.keySet().removeIf(row -> row.table().equals(table));
    }

    boolean isEmpty() {
      return truncated.isEmpty() && rows.isEmpty();
    }
  }

  /// A transaction as its client knows it. It writes its tag into at least one row.
  static final class Written {
    final Set<String> truncated = new TreeSet<>();

    /// True: it holds the tag afterwards. False: it is deleted.
    final Map<Row, Boolean> rows = new TreeMap<>();

    /// The row of each change, in the order of the statements.
    final List<Row> order = new ArrayList<>();

    /// The tags that it relied on, which must be the rows' last before its commit. Null: no row.
    final Map<Row, @Nullable Long> found = new TreeMap<>();

    final long begunTick;
    long endedTick = Long.MAX_VALUE;
    ClientOutcome outcome = ClientOutcome.UNKNOWN;

    /// All rows of all tables, if it read them before it wrote.
    @Nullable Map<Row, Long> saw;

    Written(long begunTick) {
      this.begunTick = begunTick;
    }

    void note(Row row, boolean holdsTag) {
      rows.put(row, holdsTag);
      order.add(row);
    }
  }

  ChangeHistory(String name, Map<Long, Written> written) {
    this.name = name;
    this.written = written;
  }

  boolean has(long tag) {
    return positionsByTag.containsKey(tag);
  }

  /// The tags of the transactions that have come, by their positions.
  NavigableMap<Long, Long> tags() {
    NavigableMap<Long, Long> tags = new TreeMap<>();
    positionsByTag.forEach((tag, position) -> tags.put(position, tag));
    return tags;
  }

  /// A consumer that had everything up to `after` is given a transaction.
  void deliver(long after, long position, Delivered transaction) {
    require(position > after, "position %d comes after %d", position, after);
    Map.Entry<Long, Delivered> known = stream.higherEntry(after);
    if (known != null) {
      require(
          known.getKey() == position && known.getValue().equals(transaction),
          "after %d came %s, and now comes %d=%s",
          after,
          known,
          position,
          transaction);
      return;
    }
    require(position > reached, "%s turns up at %d, below %d", transaction, position, reached);
    reached = position;
    stream.put(position, transaction);
    apply(position, transaction);
  }

  /// A consumer that had everything up to `after` is told that there is no more.
  void resolve(long after, long upTo) {
    require(upTo >= after, "resolved %d comes after %d", upTo, after);
    Map.Entry<Long, Delivered> known = stream.higherEntry(after);
    require(known == null || known.getKey() > upTo, "resolved %d passes %s", upTo, known);
    reached = Math.max(reached, upTo);
  }

  private void apply(long position, Delivered transaction) {
    List<Long> tags =
        transaction.rows().values().stream()
            .map(RowChange::after)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    require(tags.size() == 1, "%s is not one whole transaction", transaction);
    long tag = tags.getFirst();
    Written source = Objects.requireNonNull(written.get(tag));
    Map<Row, Boolean> rows = new TreeMap<>();
    transaction.rows().forEach((row, change) -> rows.put(row, change.after() != null));
    require(
        rows.equals(source.rows) && transaction.truncated().equals(source.truncated),
        "transaction %d wrote %s and truncated %s, but comes as %s",
        tag,
        source.rows,
        source.truncated,
        transaction);
    require(
        transaction.order().isEmpty() || transaction.order().equals(source.order),
        "transaction %d changed %s in turn, but comes as %s",
        tag,
        source.order,
        transaction.order());
    require(positionsByTag.put(tag, position) == null, "transaction %d comes twice", tag);
    require(
        source.saw == null || source.saw.equals(mirror),
        "the source has other rows than the stream: %s against %s",
        source.saw,
        mirror);
    mirror.keySet().removeIf(row -> transaction.truncated().contains(row.table()));
    transaction
        .rows()
        .forEach((row, change) -> {
          Long before =
              change.after() == null ? mirror.remove(row) : mirror.put(row, change.after());
          require(
              Objects.equals(before, change.before()),
              "a change of %s is missing: it held %s before %s",
              row,
              before,
              change);
        });
  }

  /// After the stream has passed the last transaction.
  void judge() {
    written.forEach((tag, source) -> {
      require(
          source.outcome != ClientOutcome.ABORTED || !has(tag), "aborted transaction %d came", tag);
      require(
          source.outcome != ClientOutcome.COMMITTED || source.rows.isEmpty() || has(tag),
          "committed transaction %d never came",
          tag);
    });
    long latestBegin = 0;
    for (long tag : tags().values()) {
      Written source = Objects.requireNonNull(written.get(tag));
      require(
          source.outcome != ClientOutcome.COMMITTED || source.endedTick > latestBegin,
          "transaction %d comes after one that began when it had ended",
          tag);
      latestBegin = Math.max(latestBegin, source.begunTick);
    }
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void require(boolean holds, String format, @Nullable Object... arguments) {
    if (!holds) {
      throw new InvariantViolation(name + ": " + format.formatted(arguments));
    }
  }
}
