package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.footprint.FilteredReads;
import io.massifdb.txnlayer.footprint.ParentKeyOverflow;
import io.massifdb.txnlayer.footprint.PartialReads;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Owns the reads that a transaction must validate when its timestamp moves and when it commits
/// (R5, R12). It decides, by the isolation level and the kind of a read, how much of it is
/// recorded. [Refresher] does the validation. Confined to the transaction's thread.
final class ReadSet {
  /// How many guards, and how many checked rows, are tracked individually.
  static final int EXACT_ROWS_MAX = 100_000;

  private final TransactionContext context;
  private final Statements statements;
  private final Steps steps;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSpans spans;

  /// The spans of the running statement, which join [#spans] when the next one begins.
  private final ReadSpans ofStatement;

  /// How many filtered and partial reads there were when the running statement began.
  private int earlierFiltered;

  private int earlierPartial;
  private final Guards guards;
  private final RepeatableChecks checks;
  private final FilteredReads filtered;
  private final PartialReads partialReads = new PartialReads();

  /// The rows that must still exist at the commit, each with the last timestamp at which it was
  /// seen.
  private final TreeMap<Key, Timestamp> parents = new TreeMap<>();

  /// The keys of [#parents], by step.
  private final TreeMap<Long, Key> parentsByStep = new TreeMap<>();

  /// The keys of [#parents] whose loss is no conflict, each with the error that it is instead.
  private final Map<Key, Supplier<? extends RuntimeException>> violations = new TreeMap<>();

  private final ParentKeyOverflow manyParents;

  /// Whether the commit also validates reads that are not guards.
  private boolean validatesPlainReads;

  ReadSet(
      TransactionContext context,
      Statements statements,
      Steps steps,
      Timestamps timestamps,
      WriteSet writes) {
    this.context = context;
    this.statements = statements;
    this.steps = steps;
    this.timestamps = timestamps;
    this.writes = writes;
    int spansMax = context.gateway.limits().readSpansMax();
    this.spans = new ReadSpans(spansMax);
    this.ofStatement = new ReadSpans(spansMax);
    this.filtered = new FilteredReads(spansMax);
    this.guards = new Guards(context.isolation, steps, writes, spans);
    this.checks = new RepeatableChecks(context.isolation, timestamps, steps, spansMax);
    this.manyParents = new ParentKeyOverflow(spansMax);
    this.validatesPlainReads = context.isolation.validatesReads();
  }

  /// Reads and locks outside of tables, as in the catalog, survive a rollback to a savepoint.
  static boolean isOfTable(Key key) {
    return key.compareTo(Keys.TABLES_START) >= 0;
  }

  Guards guards() {
    return guards;
  }

  RepeatableChecks checks() {
    return checks;
  }

  // ---- recording

  /// Records a read at the read timestamp, if the commit must validate it.
  void noteRead(KeySpan span, boolean guard) {
    statements.noteRead();
    if (context.readOnly) {
      return;
    }
    if (checks.takesGuards()) {
      checks.noteRead(span);
    } else if (guard && !context.isolation.validatesReads() && isOfTable(span.start())) {
      guards.add(span, timestamps.read());
    } else if (guard || validatesPlainReads) {
      addSpan(span, timestamps.read());
    } else {
      checks.noteRead(span);
    }
  }

  private void addSpan(KeySpan span, Timestamp validAt) {
    if (!spans.cover(span, validAt)) {
      ofStatement.add(span, validAt);
    }
  }

  void statementBegins() {
    ofStatement.moveTo(spans);
    earlierFiltered = filtered.size();
    earlierPartial = partialReads.all().size();
  }

  /// Like [#noteRead], for a scan that took from the span only what the filter selects.
  void noteScan(KeySpan span, @Nullable ScanFilter filter, boolean guard) {
    boolean isValidated =
        !context.readOnly && !checks.takesGuards() && (guard || validatesPlainReads);
    if (filter != null
        && isValidated
        && isOfTable(span.start())
        && context.gateway.isActive().test(FormatFeature.FILTERED_REFRESHES)
        && filtered.add(span, timestamps.read(), filter, guard ? steps.next() : steps.current())) {
      statements.noteRead();
    } else {
      noteRead(span, guard);
    }
  }

  /// Records a plain read of a row: of the columns in `part`, or of the whole row if that is null.
  void noteRow(Key key, byte @Nullable [] value, @Nullable PartOfRow part) {
    // Validation rereads the row without this transaction's writes, so it would miss a flushed
    // intent.
    if (part == null
        || value == null
        || context.readOnly
        || !validatesPlainReads
        || writes.hasFlushed()
        || !partialReads.add(new PartialReads.Read(key, value, part, timestamps.read()))) {
      noteRead(KeySpan.of(key), false);
      return;
    }
    statements.noteRead();
  }

  /// Records that a row exists and must still exist at the commit, with any value.
  void notePresent(Key key) {
    // READ COMMITTED tracks more parents individually, because its clients do not expect to retry.
    boolean readCommitted = context.isolation.avoidsRetries();
    int parentsMax = readCommitted ? EXACT_ROWS_MAX : context.gateway.limits().readSpansMax();
    // The row may be this transaction's flushed intent, which validation would not see.
    if (context.readOnly || parents.size() >= parentsMax || writes.mayHaveFlushed(key)) {
      boolean listed =
          readCommitted && !context.readOnly && manyParents.add(key, timestamps.read());
      noteRead(KeySpan.of(key), !listed);
      return;
    }
    statements.noteRead();
    if (parents.put(key, timestamps.read()) == null) {
      parentsByStep.put(steps.next(), key);
    }
  }

  /// Records a read under a lock. The lock may be lost, so the commit validates what the lock was
  /// to protect.
  void noteLockedRow(Key key, LockStrength lock) {
    // Validation would not find a row that this transaction itself inserts.
    if (lock == LockStrength.KEY_SHARED
        && writes.visible(key, statements.view().position()) == null) {
      notePresent(key);
    }
    noteRead(KeySpan.of(key), lock != LockStrength.KEY_SHARED);
  }

  /// Has the span validated from the timestamp on, at every isolation level.
  void require(KeySpan span, Timestamp validAt) {
    spans.add(span, validAt);
  }

  /// Sets the error of a commit that misses the row, if [#notePresent] has listed it.
  void failIfGone(Key parent, Supplier<? extends RuntimeException> violation) {
    if (parents.containsKey(parent)) {
      violations.putIfAbsent(parent, violation);
    }
  }

  /// Undoes [#notePresent].
  void forgetParent(Key parent) {
    parents.remove(parent);
    violations.remove(parent);
  }

  /// See [io.massifdb.txnlayer.TransactionReads#withoutValidation].
  <T> T withoutValidation(Supplier<T> reads) {
    boolean before = validatesPlainReads;
    validatesPlainReads = false;
    try {
      return reads.get();
    } finally {
      validatesPlainReads = before;
    }
  }

  // ---- validation

  /// Returns the spans in which a change is a conflict, unless a span's filter passes over it. It
  /// is always safe to ignore the filters.
  List<ReadSpan> validatedSpans() {
    List<ReadSpan> all = new ArrayList<>(size());
    spans.addTo(all);
    ofStatement.addTo(all);
    guards.addTo(all);
    filtered.addTo(all);
    return all;
  }

  /// Returns the rows of which only some columns matter.
  List<PartialReads.Read> partialReads() {
    return Collections.unmodifiableList(partialReads.all());
  }

  /// Returns the rows of which only the existence matters, with the timestamps of their reads.
  SortedMap<Key, Timestamp> parents() {
    return Collections.unmodifiableSortedMap(parents);
  }

  ParentKeyOverflow manyParents() {
    return manyParents;
  }

  /// Throws the error of [#failIfGone], if the missing row has one.
  void failIfViolation(Key gone) {
    Supplier<? extends RuntimeException> violation = violations.get(gone);
    if (violation != null) {
      throw violation.get();
    }
  }

  /// Whether a refresh of at most this many spans validates all plain reads.
  boolean fitsInSpans(int spansMax) {
    return parents.isEmpty()
        && partialReads.all().isEmpty()
        && spans.size() + ofStatement.size() + filtered.size() <= spansMax;
  }

  /// Returns how many spans and rows were read, apart from guards and parents.
  int size() {
    return spans.size() + ofStatement.size() + filtered.size() + partialReads.all().size();
  }

  /// Whether some span has a filter.
  boolean hasFilters() {
    return filtered.size() > 0;
  }

  /// Whether some reads can be validated only by repeating them, which no range can do.
  boolean needsGateway() {
    return !checks.reads().isEmpty() || !manyParents.spans.isEmpty();
  }

  void allValidAt(Timestamp at) {
    spans.allValidAt(at);
    ofStatement.allValidAt(at);
    guards.allValidAt(at);
    filtered.allValidAt(at);
    partialReads.allValidAt(at);
    parents.replaceAll((_, seen) -> Timestamp.max(seen, at));
  }

  // ---- forgetting

  /// Drops the guards of work that was undone. SERIALIZABLE keeps them, because the client has seen
  /// those reads.
  void forgetGuardsSince(long undone) {
    if (!context.isolation.validatesReads()) {
      long since = steps.undoableTo(undone);
      guards.forgetSince(since);
      filtered.forgetSince(since);
      checks.forgetSince(undone);
      forgetParentsSince(since);
    }
  }

  private void forgetParentsSince(long step) {
    Map<Long, Key> later = parentsByStep.tailMap(step, false);
    later.values().forEach(parents::remove);
    later.values().forEach(violations::remove);
    later.clear();
  }

  /// Forgets the reads of the running statement, which was undone before the client saw them. Those
  /// that were merged with earlier reads stay.
  void forgetOfStatement() {
    context.lifecycle.raise(Lifecycle.Event.READS_FORGOTTEN);
    ofStatement.clear();
    filtered.keepFirst(earlierFiltered);
    partialReads.keepFirst(earlierPartial);
    forgetParentsSince(statements.firstStep());
  }

  /// Drops the reads within the span that were valid at `since` or later.
  void forget(KeySpan span, Timestamp since) {
    spans.forget(span, since);
    ofStatement.forget(span, since);
    guards.forget(span, since);
    filtered.forget(span, since);
    partialReads.forget(span, since);
    parents.subMap(span.start(), span.end()).values().removeIf(at -> !at.isBefore(since));
  }

  /// Forgets the reads of a first statement that was undone before the client saw them.
  void forgetAll() {
    statements.forgetReads();
    context.lifecycle.raise(Lifecycle.Event.READS_FORGOTTEN);
    spans.clear();
    ofStatement.clear();
    filtered.clear();
    partialReads.clear();
    parents.clear();
    parentsByStep.clear();
    violations.clear();
    guards.forgetSince(0);
  }
}
