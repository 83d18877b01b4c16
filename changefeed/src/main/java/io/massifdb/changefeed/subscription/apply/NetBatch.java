package io.massifdb.changefeed.subscription.apply;

import static java.util.Objects.requireNonNull;

import io.massifdb.changefeed.subscription.apply.Message.Value;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Consecutive changes of one table, reduced to at most one for each local key, so that a DELETE,
/// an UPDATE and an INSERT can write them all.
final class NetBatch {
  private final Target target;
  private final List<Change> received = new ArrayList<>();
  private final Map<ByteBuffer, Change> byKey = new LinkedHashMap<>();
  private final List<Change> withoutKey = new ArrayList<>();

  NetBatch(Target target) {
    this.target = target;
  }

  /// Whether the change can be part of any batch.
  static boolean admits(Target target, Change change) {
    List<Value> before = change.before();
    List<Value> after = change.after();
    return target.observer() != Target.Observer.CODE
        && (before == null
            || (target.hasKey() && (after == null || !target.movesKey(before, after))));
  }

  /// The changes as they came.
  List<Change> received() {
    return received;
  }

  /// Returns false if the batch must be written first. A row that comes and goes is not dropped
  /// from the batch, since its INSERT may conflict with a local row.
  boolean add(Change change) {
    List<Value> after = change.after();
    // A consumer of the table must see each change, and the kinds of changes in their order.
    boolean isSeen = target.observer() == Target.Observer.CONSUMER;
    if (isSeen && !received.isEmpty() && !received.getLast().verb().equals(change.verb())) {
      return false;
    }
    if (!target.hasKey()) {
      withoutKey.add(change);
    } else {
      ByteBuffer key =
          target.keyOf(requireNonNull(change.before() == null ? after : change.before()));
      Change earlier = byKey.get(key);
      if (earlier == null) {
        byKey.put(key, change);
      } else if (isSeen
          || earlier.after() == null
          || change.before() == null
          || (after == null && earlier.before() == null)) {
        return false;
      } else {
        byKey.put(
            key,
            new Change(
                change.lsn(),
                change.relation(),
                earlier.before(),
                after == null ? null : over(earlier.after(), after)));
      }
    }
    received.add(change);
    return true;
  }

  private static List<Value> over(List<Value> older, List<Value> newer) {
    List<Value> values = new ArrayList<>(newer);
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).isUnchanged()) {
        values.set(i, older.get(i));
      }
    }
    return values;
  }

  /// Returns false if a row was missing. Deletes come first and inserts last, so that a unique
  /// value is free before another row takes it.
  boolean write() {
    List<List<Value>> deletes = new ArrayList<>();
    List<Change> updates = new ArrayList<>();
    List<List<Value>> inserts = new ArrayList<>();
    for (Change change : target.hasKey() ? byKey.values() : withoutKey) {
      if (change.before() == null) {
        inserts.add(requireNonNull(change.after()));
      } else if (change.after() == null) {
        deletes.add(change.before());
      } else {
        updates.add(change);
      }
    }
    if ((!deletes.isEmpty() && !target.delete(deletes)) || !target.update(updates)) {
      return false;
    }
    if (!inserts.isEmpty()) {
      target.insert(inserts);
    }
    return true;
  }
}
