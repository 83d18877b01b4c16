package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A transaction for which a replica holds intents, or a STAGING, PREPARED or COMMITTED record.
///
/// @param at the timestamp of its oldest intent, or of its commit
/// @param writes the spans of those intents, or the writes that the record lists
public record UnfinishedTransaction(
    TransactionId id, Key anchor, Timestamp at, List<KeySpan> writes) {
  static List<UnfinishedTransaction> in(EngineReader engine, KeySpan span) {
    IntentIndex index = new IntentIndex();
    index.rebuild(engine, span);
    MvccReader reader = new MvccReader(engine, index);
    Map<Long, UnfinishedTransaction> withIntents = new TreeMap<>();
    try (IntentCursor intents = reader.intentsIn(span)) {
      while (intents.advance()) {
        Intent intent = intents.intent();
        withIntents.merge(
            intent.transaction().begin().value(),
            new UnfinishedTransaction(
                intent.transaction(),
                intent.anchor(),
                intent.timestamp(),
                List.of(KeySpan.of(intents.key()))),
            UnfinishedTransaction::widened);
      }
    }
    List<UnfinishedTransaction> all = new ArrayList<>(withIntents.values());
    for (MvccReader.FoundRecord found : reader.records(span, Timestamp.MAX, Integer.MAX_VALUE)) {
      if (found.record()
          instanceof TransactionRecord.Committed(Timestamp at, List<KeySpan> writes)) {
        all.add(new UnfinishedTransaction(found.transaction(), found.anchor(), at, writes));
      } else if (found.record() instanceof TransactionRecord.Prepared prepared) {
        all.add(
            new UnfinishedTransaction(
                found.transaction(),
                found.anchor(),
                found.transaction().begin(),
                prepared.spans()));
      } else if (found.record() instanceof TransactionRecord.Staging staging) {
        List<KeySpan> writes = new ArrayList<>(staging.flushed());
        staging.writes().forEach(write -> writes.add(KeySpan.of(write.key())));
        all.add(
            new UnfinishedTransaction(found.transaction(), found.anchor(), staging.at(), writes));
      }
    }
    return all;
  }

  private UnfinishedTransaction widened(UnfinishedTransaction more) {
    KeySpan hull = writes.getFirst().hull(more.writes.getFirst());
    return new UnfinishedTransaction(id, anchor, Timestamp.min(at, more.at), List.of(hull));
  }

  public boolean touches(KeySpan span) {
    return span.contains(anchor) || writes.stream().anyMatch(span::overlaps);
  }
}
