package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.intents.ErasureIntent;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentReader;
import io.massifdb.rangestore.intents.IntentRun;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Resolves intents from each replica's own copy of them, so that their values pass through Raft
/// only once. It reads versions only to list the rows of an erasure that cannot stay whole. The
/// leaseholder adds to the command the versions of intents whose values were all rolled back, since
/// those repeat what is in DATA.
///
/// It is encoded as the kind (1 byte), B (8), the commit timestamp (8, or 0 for an abort) and the
/// span.
///
/// @param isOfRun resolves the run with this span, except its shadowed keys. Otherwise it resolves
///   the transaction's single intents in the span
record Resolution(
    boolean isOfRun, TransactionId transaction, @Nullable Timestamp committedAt, KeySpan span)
    implements DerivedWrites {
  static final int OF_RUN = 1;
  static final int OF_SINGLES = 2;

  /// Returns the value of the version that replicas derive from the intent, or null for none.
  static Intent.@Nullable Provisional committedValue(Intent intent, Timestamp committedAt) {
    return intent.timestamp().isAfter(committedAt) ? null : intent.newest();
  }

  @Override
  public void addTo(WriteBatch into, EngineReader engine, IntentIndex intents) {
    IntentReader reader = new IntentReader(engine, intents, false);
    if (isOfRun) {
      resolveRun(reader, into);
    } else {
      resolveSingles(reader, into);
    }
  }

  private void resolveRun(IntentReader reader, WriteBatch into) {
    RunDirectory.Entry entry = reader.runs().around(span.start());
    if (entry == null || !entry.span().equals(span) || !entry.owner().equals(transaction)) {
      throw new AssertionError(this + " finds the run " + entry);
    }
    if (committedAt != null) {
      commit(reader, entry, committedAt, into);
    }
    into.delete(Family.INTENT, IntentRun.engineKey(span));
  }

  private void commit(
      IntentReader reader, RunDirectory.Entry entry, Timestamp at, WriteBatch into) {
    ErasureIntent whole = reader.wholeErasure(entry);
    if (whole != null) {
      Erasure committed = whole.committedAt(at);
      if (committed != null) {
        committed.writeTo(into);
      }
      return;
    }
    // After a crash, an erasure may lack the rows of a span that a later command clears.
    IntentRun run = entry.isErasure() ? reader.run(entry, span) : reader.latchedRun(entry);
    Predicate<Key> isShadowed = reader.shadowsIn(span);
    for (int i = 0; run != null && i < run.size(); i++) {
      Key key = run.key(i);
      if (!isShadowed.test(key)) {
        addVersion(key, run.intent(i), into);
      }
    }
  }

  private void resolveSingles(IntentReader reader, WriteBatch into) {
    try (IntentCursor cursor = reader.singles(span)) {
      while (cursor.advance()) {
        Intent intent = cursor.intent();
        if (intent.isOf(transaction)) {
          addVersion(cursor.key(), intent, into);
          into.delete(Family.INTENT, cursor.key().bytes());
        }
      }
    }
  }

  private void addVersion(Key key, Intent intent, WriteBatch into) {
    Timestamp at = committedAt;
    Intent.Provisional value = at == null ? null : committedValue(intent, at);
    if (at != null && value != null) {
      into.put(
          Family.DATA, VersionKey.encode(key, at), Version.encode(at, transaction, value.value()));
    }
  }

  @Override
  public void encode(ByteSink into) {
    into.u8(isOfRun ? OF_RUN : OF_SINGLES)
        .i64(transaction.begin().value())
        .i64(committedAt == null ? 0 : committedAt.value())
        .span(span);
  }

  static Resolution decode(int kind, ByteSource source) {
    TransactionId transaction = new TransactionId(source.timestamp());
    Timestamp at = source.timestamp();
    return new Resolution(
        kind == OF_RUN, transaction, at.equals(Timestamp.ZERO) ? null : at, source.span());
  }
}
