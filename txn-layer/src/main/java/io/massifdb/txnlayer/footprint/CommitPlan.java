package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.StagedWrite;
import io.massifdb.txnlayer.footprint.WriteBuffer.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The write buffer as a list of requests, which never changes between retries (R9). The anchor's
/// write comes last, so that it shares a batch with the EndTransaction (R10).
public record CommitPlan(
    Key anchor, List<Request> writes, List<StagedWrite> staged, long keyBytes, long valueBytes) {
  /// The intents of a large transaction are resolved in spans that each cover this many keys.
  private static final int KEYS_PER_SPAN = 100;

  /// Returns the plan of a transaction that has flushed all writes, so that only its record
  /// changes.
  public static CommitPlan flushed(Key anchor) {
    return new CommitPlan(anchor, List.of(), List.of(), 0, 0);
  }

  public static CommitPlan of(
      WriteBuffer buffer, Map<Key, RowOutcome> outcomes, Map<Key, ConfirmedLock> locks) {
    Key anchor = buffer.firstKey();
    if (anchor == null) {
      throw new AssertionError("a commit without writes");
    }
    List<Request> requests = new ArrayList<>();
    List<StagedWrite> staged = new ArrayList<>();
    Request last = null;
    long keyBytes = 0;
    long valueBytes = 0;
    for (Write write : buffer.writes()) {
      byte[] value = write.value();
      Request request = request(write, outcomes.get(write.key()), locks.get(write.key()));
      if (write.key().equals(anchor)) {
        last = request;
      } else {
        requests.add(request);
      }
      staged.add(new StagedWrite(write.key(), write.sequence()));
      keyBytes += write.key().length();
      valueBytes += 64 + (value == null ? 0 : value.length);
    }
    if (last == null) {
      throw new AssertionError("the anchor is not written");
    }
    requests.add(last);
    return new CommitPlan(anchor, requests, staged, keyBytes, valueBytes);
  }

  public static Request.Write request(
      Write write, @Nullable RowOutcome outcome, @Nullable ConfirmedLock lock) {
    byte[] value = write.value();
    if (value == null) {
      return new Request.Delete(write.key(), write.sequence(), write.readAt(), outcome, lock);
    }
    return write.onlyIfAbsent()
        ? new Request.ConditionalPut(write.key(), value, write.sequence())
        : new Request.Put(write.key(), value, write.sequence(), write.readAt(), outcome, lock);
  }

  public List<Request> with(CommitForm form) {
    List<Request> all = new ArrayList<>(writes.size() + 1);
    all.addAll(writes);
    all.add(new Request.EndTransaction(anchor, form));
    return all;
  }

  /// Returns the spans to resolve: single keys, or covering spans if there are over `pointsMax`
  /// keys.
  public List<KeySpan> written(int pointsMax) {
    List<KeySpan> spans = new ArrayList<>();
    if (staged.size() <= pointsMax) {
      staged.forEach(write -> spans.add(KeySpan.of(write.key())));
      return spans;
    }
    for (int from = 0; from < staged.size(); from += KEYS_PER_SPAN) {
      int to = Math.min(from + KEYS_PER_SPAN, staged.size()) - 1;
      spans.add(new KeySpan(staged.get(from).key(), staged.get(to).key().next()));
    }
    return spans;
  }
}
