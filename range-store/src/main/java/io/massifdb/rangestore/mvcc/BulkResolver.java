package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.intents.ErasureIntent;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.intents.IntentRun;
import io.massifdb.rangestore.intents.RunDirectory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Resolves and trims whole runs, and resolves many single intents at once. The command of a
/// resolution carries only a [Resolution], so this class counts what the replicas will write. The
/// caller holds the write latches of the spans. Serves one evaluation.
public final class BulkResolver {
  private final MvccReader reader;
  private final MvccWriter writer;
  private final PageBudget page;

  /// The runs that the command changes. The engine still shows them as they were.
  private final Set<KeySpan> changed = new HashSet<>();

  public BulkResolver(MvccReader reader, MvccWriter writer, PageBudget page) {
    this.reader = reader;
    this.writer = writer;
    this.page = page;
  }

  public boolean hasChanged(RunDirectory.Entry run) {
    return changed.contains(run.span());
  }

  /// Resolves the run. The intents that shadow its keys stay, and may be resolved from now on.
  public void resolve(RunDirectory.Entry entry, @Nullable Timestamp committedAt) {
    changed.add(entry.span());
    ErasureIntent erasure = reader.intentReader().wholeErasure(entry);
    if (erasure == null) {
      countEach(entry, committedAt);
    } else {
      page.spendOnWhole(entry);
      writer.countResolved(erasure, committedAt);
    }
    writer.deriveResolution(new Resolution(true, entry.owner(), committedAt, entry.span()));
  }

  private void countEach(RunDirectory.Entry entry, @Nullable Timestamp committedAt) {
    IntentRun run = reader.intentReader().latchedRun(entry);
    Predicate<Key> isShadowed = reader.intentReader().shadowsIn(entry.span());
    reader.probing(
        entry.span(),
        () -> {
          for (int i = 0; i < run.size(); i++) {
            page.spend(run.bytes(i));
            Key key = run.key(i);
            if (!isShadowed.test(key)) {
              count(key, run.intent(i), committedAt);
            }
          }
        });
  }

  /// Resolves a page of the transaction's single intents. None may shadow a run that stays.
  ///
  /// @return the key at which to resume, or null if the span is done
  public @Nullable Key resolveSingles(
      KeySpan span, TransactionId transaction, @Nullable Timestamp committedAt) {
    Key first = null;
    Key last = null;
    Key resume = null;
    try (IntentCursor cursor = reader.intentReader().singles(span)) {
      while (cursor.advance()) {
        if (isPageFull()) {
          resume = cursor.key();
          break;
        }
        page.spend(cursor.bytes());
        Intent intent = cursor.intent();
        if (intent.isOf(transaction)) {
          last = cursor.key();
          first = first == null ? last : first;
          count(last, intent, committedAt);
        }
      }
    }
    if (first != null && last != null) {
      writer.deriveResolution(
          new Resolution(false, transaction, committedAt, new KeySpan(first, last.next())));
    }
    return resume;
  }

  public boolean isPageFull() {
    return page.isSpent() || writer.batch().sizeBytes() > IntentLimits.PAGE_BYTES;
  }

  private void count(Key key, Intent intent, @Nullable Timestamp committedAt) {
    writer.countResolved(
        key, intent, committedAt, () -> reader.newestAtOrBelow(key, intent.timestamp()));
  }

  /// Removes the values with sequences in `(above, upTo]` from all intents of the run. A rollback
  /// never makes shadows: they would carry old timestamps, and a reader without latches that has
  /// passed their keys could miss both them and the resolved run.
  public void trim(RunDirectory.Entry entry, int above, int upTo) {
    changed.add(entry.span());
    Predicate<Key> isShadowed = reader.intentReader().shadowsIn(entry.span());
    List<IntentRun.Member> members = reader.intentReader().latchedRun(entry).members();
    boolean differs = false;
    for (int i = 0; i < members.size(); i++) {
      IntentRun.Member member = members.get(i);
      page.spend(member.bytes());
      if (member.intent().floor() < upTo && !isShadowed.test(member.key())) {
        Intent trimmed = member.intent().trimmed(above, upTo);
        writer.countReplaced(member.key(), member.intent(), trimmed);
        members.set(i, new IntentRun.Member(member.key(), trimmed));
        differs = true;
      }
    }
    if (differs) {
      writer.putRun(members);
    }
  }
}
