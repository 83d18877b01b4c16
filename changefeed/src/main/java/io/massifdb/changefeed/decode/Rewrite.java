package io.massifdb.changefeed.decode;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Finds the changes of a commit without a journal that copied a table to a new primary index, as
/// happens before format version 7 or on a node of 0.2.0. The store cannot tell the copies from the
/// transaction's own changes, so this class compares the table before and after.
///
/// @param tend called for each row, so that the caller can serve its client or give up
record Rewrite(
    ChangeReader reader, TableShape older, TableShape shape, Timestamp commit, Runnable tend) {
  private static final Duration PAGE_BUDGET = Duration.ofSeconds(2);

  /// Receives a row that differs. Either side is null if there is no row.
  interface Differences {
    void accept(@Nullable Object @Nullable [] old, @Nullable Object @Nullable [] row);
  }

  /// Returns true if it has reported all rows as new, which must then follow a truncation.
  boolean report(Differences differences) {
    if (!isReplaced()) {
      compare(differences);
      return false;
    }
    for (Rows rows = new Rows(shape, commit); rows.peek() != null; ) {
      differences.accept(null, rows.take());
    }
    return true;
  }

  /// Without a replica identity, a consumer can only be given the whole table again.
  private boolean isReplaced() {
    if (!older.table().keyIds().isEmpty() || !shape.publishes(Publication.Action.UPDATE)) {
      return false;
    }
    boolean[] changesOldRows = {false};
    compare((old, _) -> changesOldRows[0] |= old != null);
    return changesOldRows[0];
  }

  private void compare(Differences differences) {
    Rows before = new Rows(older, new Timestamp(commit.value() - 1));
    Rows after = new Rows(shape, commit);
    while (true) {
      byte[] left = before.peek();
      byte[] right = after.peek();
      if (left == null && right == null) {
        return;
      }
      int order = left == null ? 1 : right == null ? -1 : Arrays.compareUnsigned(left, right);
      @Nullable Object[] old = order <= 0 ? before.take() : null;
      @Nullable Object[] row = order >= 0 ? after.take() : null;
      if (old == null || row == null || !shape.showsSame(row, older, old)) {
        differences.accept(old, row);
      }
    }
  }

  /// The rows of one version of the table at one time, in key order.
  private final class Rows {
    private final TableShape of;
    private final ChangeQuery query;
    private final List<KeyColumn> comparable;
    private final Queue<@Nullable Object[]> page = new ArrayDeque<>();
    private @Nullable ChangePosition resume;
    private boolean lastPage;

    Rows(TableShape of, Timestamp at) {
      this.of = of;
      this.query = ChangeQuery.live(of.span(), at);
      // An integer key keeps its order in a wider type, so its rows pair up when that type changes.
      this.comparable =
          of.layout().primary().keyColumns().stream()
              .map(it ->
                  it.type().kind().isInteger()
                      ? new KeyColumn(SqlType.INT8, it.descending(), it.nullsFirst())
                      : it)
              .toList();
    }

    /// The next row's key in a form that both versions share; null at the end.
    byte @Nullable [] peek() {
      while (page.isEmpty() && !lastPage) {
        tend.run();
        try {
          ChangePage read = reader.page(query, resume, PAGE_BUDGET);
          read.changes()
              .forEach(it ->
                  page.add(RowVersions.decode(of.layout(), new KeyValue(it.key(), it.value()))));
          resume = read.resume();
          lastPage = resume == null;
        } catch (TransactionUnavailableException _) {
          // A stream waits for a range that is down, as the feed does.
        }
      }
      @Nullable Object[] next = page.peek();
      if (next == null) {
        return null;
      }
      List<@Nullable Object> key = new ArrayList<>();
      of.layout().primary().keyOrdinals().forEach(ordinal -> key.add(next[ordinal]));
      return KeyCodec.encode(StorageId.ungrouped(0), 0, comparable, key);
    }

    @Nullable Object[] take() {
      tend.run();
      return page.remove();
    }
  }
}
