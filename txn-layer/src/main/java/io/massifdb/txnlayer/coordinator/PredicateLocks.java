package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Locks all that a statement has read before the client sees its result, so that the writes which
/// would fail the commit wait for it instead (ADR 0179). Nothing relies on these locks: the reads
/// are validated like any others. Confined to the transaction's thread.
final class PredicateLocks {
  /// Each statement walks the whole read set.
  private static final int READS_MAX = 1_024;

  private static final int RESTARTS_MAX = 3;
  private static final Duration BUDGET = Duration.ofSeconds(1);

  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks rowLocks;
  private final SpeculativeLocks speculative;

  /// Tells whether a read was answered by a mirror, which no range knows of.
  private final Predicate<ReadSpan> isLocal;

  private final Set<Lock> held = new HashSet<>();
  private int restarts;

  /// Whether a result that the client has seen is outdated already, so that locks would only delay
  /// others.
  private boolean isOutdated;

  private record Lock(KeySpan span, @Nullable ScanFilter filter) {
    Lock(ReadSpan read) {
      this(read.span(), read.filter());
    }
  }

  PredicateLocks(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks rowLocks,
      SpeculativeLocks speculative,
      Predicate<ReadSpan> isLocal) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.rowLocks = rowLocks;
    this.speculative = speculative;
    this.isLocal = isLocal;
  }

  /// Runs the statement and locks its reads. If one has changed since the snapshot, it throws
  /// [StatementRetryException] where a retry can succeed.
  <T> T around(Supplier<T> statement) {
    if (!apply()) {
      return statement.get();
    }
    List<ReadSpan> earlier = lockable();
    isOutdated = !lock(unlocked(earlier));
    T result = statement.get();
    if (!isOutdated && !lock(unlocked(lockable()))) {
      // The retry moves the snapshot, which would fail a transaction that might still commit at
      // the old one unless the earlier reads hold.
      if (++restarts <= RESTARTS_MAX && mayRestart() && lock(earlier)) {
        throw new StatementRetryException("could not serialize access due to concurrent update");
      }
      isOutdated = true;
    }
    restarts = 0;
    context.progress.step();
    return result;
  }

  private boolean apply() {
    return speculative.areAllowed()
        && context.isolation.validatesReads()
        && context.gateway.isActive().test(FormatFeature.FILTERED_REFRESHES)
        && !isOutdated
        && reads.size() < READS_MAX
        && (held.isEmpty() || context.progress.isInTurn());
  }

  private boolean mayRestart() {
    return !timestamps.isExported() && statements.mayRestartAlone();
  }

  /// Returns the reads of tables that no row lock protects.
  private List<ReadSpan> lockable() {
    List<ReadSpan> all = new ArrayList<>(reads.validatedSpans());
    reads.partialReads().forEach(it -> all.add(new ReadSpan(KeySpan.of(it.key()), it.validAt())));
    all.removeIf(it ->
        !ReadSet.isOfTable(it.span().start())
            || (it.span().isPoint() && rowLocks.suggestWriteIn(it.span()))
            || isLocal.test(it));
    return all;
  }

  private List<ReadSpan> unlocked(List<ReadSpan> wanted) {
    return wanted.stream().filter(it -> !held.contains(new Lock(it))).limit(READS_MAX).toList();
  }

  /// Returns false if one of the reads has changed, or may have.
  private boolean lock(List<ReadSpan> wanted) {
    if (wanted.isEmpty()) {
      return true;
    }
    context.progress.holdsPredicates();
    speculative.mayHold(wanted.stream().map(ReadSpan::span).toList());
    List<Request> requests =
        wanted.stream()
            .<Request>map(it -> new Request.LockPredicate(it.span(), it.validAt(), it.filter()))
            .toList();
    // A span that is too large for one check has its lock all the same.
    boolean hold =
        context
            .gateway
            .sender()
            .sendAcross(writes.header(), requests, BUDGET, context.cancellation)
            .stream()
            .allMatch(
                it -> it.answer() instanceof Answer.Done || it.answer() instanceof Answer.Partial);
    context.failIfCancelled();
    if (hold) {
      wanted.forEach(it -> held.add(new Lock(it)));
    }
    return hold;
  }
}
