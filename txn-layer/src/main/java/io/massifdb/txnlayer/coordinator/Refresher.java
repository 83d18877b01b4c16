package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.cleanup.SpanSweep;
import io.massifdb.txnlayer.footprint.ParentKeyOverflow;
import io.massifdb.txnlayer.footprint.PartialReads;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates a transaction's reads at a later timestamp, in one round (R5).
///
/// Spans are refreshed, each with its scan's filter. Rows of which only the existence or some
/// columns matter are reread, ignoring the transaction's own writes. Like any read, that forces
/// later writes above the timestamp. A row that is also written with its read timestamp needs
/// neither, because the write is refused if the row has changed. Confined to the transaction's
/// thread.
final class Refresher {
  private static final Duration ASKING = Duration.ofMillis(200);

  /// So few releases surely share a batch with the confirmations of their locks.
  private static final int RELEASED_MAX = 64;

  private final TransactionContext context;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;

  /// Tells, without a request, that a read is valid at a timestamp.
  private final BiPredicate<ReadSpan, Timestamp> isKnownValid;

  Refresher(
      TransactionContext context,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      BiPredicate<ReadSpan, Timestamp> isKnownValid) {
    this.context = context;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.isKnownValid = isKnownValid;
  }

  /// Returns whether every read is valid at `to`, and throws if that cannot be determined.
  boolean refresh(Timestamp to, @Nullable Cancellation cancellation) {
    return refresh(to, false, List.of(), cancellation, List.of(), new TreeMap<>());
  }

  /// Like [#refresh]. If that takes a round, it also reads the keys into `rows`.
  boolean refreshAndRead(Timestamp to, List<Key> keys, Map<Key, byte @Nullable []> rows) {
    return refresh(to, false, List.of(), context.cancellation, keys, rows);
  }

  /// Like [#refresh], but skips the rows that their writes validate. The range refuses those writes
  /// if a newer version exists.
  boolean refreshForCommit(Timestamp to) {
    return refreshForCommit(to, List.of());
  }

  /// Returns whether a transaction without writes should end with [#refreshAndRelease]. If that
  /// round is resent after a lost reply, it finds its locks gone and fails. So it is used only
  /// where a second round would be slow.
  boolean releasesInSameRound() {
    List<KeySpan> locked = locks.spans();
    return !locked.isEmpty()
        && locked.size() <= RELEASED_MAX
        && context.gateway.sender().leaseholderDistanceNanos(locked.getFirst().start())
            >= RangeSender.DISTANT_NANOS
        && locks.needConfirmation()
        && locks.confirmations().size() + reads.validatedSpans().size() <= 2 * RELEASED_MAX;
  }

  /// Like [#refreshForCommit]. Each range releases the transaction's locks once it has confirmed
  /// them.
  boolean refreshAndRelease(Timestamp to) {
    return refreshForCommit(
        to, locks.spans().stream().<Request>map(Request.ReleaseLocks::new).toList());
  }

  private boolean refreshForCommit(Timestamp to, List<Request> releases) {
    if (!areUnchanged(reads.checks().reads(), to)) {
      reads.checks().repeatAt(to);
    }
    ParentKeyOverflow parents = reads.manyParents();
    // This transaction may have inserted the parent, or deleted it since the check.
    if (!areUnchanged(parents.spans.all(), to)
        && !parents.allPages(
            keys -> missing(missing(keys, to, 0), to, Integer.MAX_VALUE).isEmpty())) {
      return false;
    }
    parents.spans.allValidAt(to);
    locks.confirmUnlisted();
    List<Request> confirmations = locks.confirmations();
    confirmations.addAll(releases);
    return refresh(
        to,
        true,
        confirmations,
        isPatient() ? context.cancellation : null,
        List.of(),
        new TreeMap<>());
  }

  /// Clients at READ COMMITTED do not retry, so a refresh waits for intents and does not report a
  /// timeout as a conflict.
  boolean isPatient() {
    return context.isolation.avoidsRetries();
  }

  private boolean mayHaveChanged(ReadSpan read, Timestamp to) {
    return read.validAt().isBefore(to) && !isKnownValid.test(read, to);
  }

  private boolean mayHaveChanged(Key key, Timestamp validAt, Timestamp to) {
    return validAt.isBefore(to) && mayHaveChanged(new ReadSpan(KeySpan.of(key), validAt), to);
  }

  private boolean areUnchanged(List<ReadSpan> spans, Timestamp to) {
    List<Request> requests = new ArrayList<>();
    for (ReadSpan read : spans) {
      if (mayHaveChanged(read, to)) {
        requests.add(new Request.Refresh(read.span(), read.validAt(), to));
      }
    }
    return requests.isEmpty() || send(requests, to, 0, null, new TreeMap<>());
  }

  /// Returns whether all the refreshes succeed. They need not belong to this transaction's reads.
  boolean pass(List<Request> refreshes, Timestamp latest) {
    return refreshes.isEmpty() || send(refreshes, latest, 0, context.cancellation, new TreeMap<>());
  }

  private List<Key> missing(List<Key> keys, Timestamp at, int position) {
    Map<Key, byte @Nullable []> rows = new HashMap<>();
    List<Request> gets = keys.stream().<Request>map(Request.Get::new).toList();
    return !keys.isEmpty() && send(gets, at, position, context.cancellation, rows)
        ? keys.stream().filter(key -> rows.get(key) == null).toList()
        : keys;
  }

  private boolean refresh(
      Timestamp to,
      boolean writesValidate,
      List<Request> confirmations,
      @Nullable Cancellation cancellation,
      List<Key> alsoRead,
      Map<Key, byte @Nullable []> rows) {
    List<Request> requests = new ArrayList<>(confirmations);
    for (ReadSpan read : reads.validatedSpans()) {
      if (mayHaveChanged(read, to) && !(writesValidate && isValidatedByWrite(read))) {
        requests.add(
            new Request.Refresh(
                read.span(), read.validAt(), to, /* ofLock= */ false, isPatient(), read.filter()));
      }
    }
    List<PartialReads.Read> parts = new ArrayList<>();
    for (PartialReads.Read read : reads.partialReads()) {
      if (mayHaveChanged(read.key(), read.validAt(), to)
          && !(writesValidate && isValidatedByWrite(read.key(), read.validAt()))) {
        parts.add(read);
      }
    }
    List<Key> parents = new ArrayList<>();
    reads
        .parents()
        .forEach((key, seen) -> {
          if (mayHaveChanged(key, seen, to)) {
            parents.add(key);
          }
        });
    if (!requests.isEmpty() || !parts.isEmpty() || !parents.isEmpty()) {
      Set<Key> again = new TreeSet<>(alsoRead);
      again.addAll(parents);
      parts.forEach(read -> again.add(read.key()));
      again.forEach(key -> requests.add(new Request.Get(key)));
      if (!send(requests, to, 0, cancellation, rows)) {
        return false;
      }
      if (!areStillPresent(parents, rows) || !areAlike(parts, rows)) {
        parents.stream().filter(key -> rows.get(key) == null).forEach(reads::failIfViolation);
        askWhoChanged(parents, parts, rows, to, cancellation);
        return false;
      }
    }
    if (!writesValidate) {
      reads.allValidAt(to);
    }
    return true;
  }

  /// The gateway found the change, so no range has reported its writer. A refresh of the row
  /// fetches that for the error's detail.
  private void askWhoChanged(
      List<Key> parents,
      List<PartialReads.Read> parts,
      Map<Key, byte @Nullable []> rows,
      Timestamp to,
      @Nullable Cancellation cancellation) {
    Stream<Request> gone =
        parents.stream()
            .filter(key -> rows.get(key) == null)
            .map(key ->
                new Request.Refresh(
                    KeySpan.of(key), Objects.requireNonNull(reads.parents().get(key)), to));
    Stream<Request> changed =
        parts.stream()
            .filter(read -> !read.holdsFor(rows.get(read.key())))
            .map(read -> new Request.Refresh(KeySpan.of(read.key()), read.validAt(), to));
    Request first = Stream.concat(gone, changed).findFirst().orElseThrow();
    Work.waits().recordConflict(Contention.changed(first.span().start(), null));
    TransactionHeader header = writes.headerAt(to, 0);
    var _ = context.gateway.sender().sendAcross(header, List.of(first), ASKING, cancellation);
  }

  private static boolean areStillPresent(List<Key> keys, Map<Key, byte @Nullable []> rows) {
    return keys.stream().allMatch(key -> rows.get(key) != null);
  }

  private static boolean areAlike(List<PartialReads.Read> parts, Map<Key, byte @Nullable []> rows) {
    return parts.stream().allMatch(read -> read.holdsFor(rows.get(read.key())));
  }

  /// Returns false if a span has changed. The results of gets are put into `rows`.
  private boolean send(
      List<Request> requests,
      Timestamp at,
      int position,
      @Nullable Cancellation cancellation,
      Map<Key, byte @Nullable []> rows) {
    Gateway gateway = context.gateway;
    Duration budget = gateway.limits().requestBudget();
    TransactionHeader header = writes.headerAt(at, position);
    List<Request> rest = new ArrayList<>();
    List<RoutedAnswer> answers =
        isPatient()
            ? context.sendWaitingForLocks(header, requests, cancellation)
            : gateway.sender().sendAcross(header, requests, budget, cancellation);
    for (RoutedAnswer routed : answers) {
      if (routed.answer() instanceof Answer.Value row) {
        rows.put(routed.request().span().start(), row.value());
      } else if (routed.answer() instanceof Answer.Partial(Key resume)
          && routed.request() instanceof Request.Refresh refresh) {
        rest.add(refresh.over(new KeySpan(resume, refresh.span().end())));
      } else if (!isValid(routed.answer())) {
        return false;
      }
    }
    return rest.isEmpty()
        || isValid(new SpanSweep(gateway.sender(), header, budget, cancellation).run(rest));
  }

  boolean isValid(Answer answer) {
    if (answer instanceof Answer.Done) {
      return true;
    }
    if (answer instanceof Answer.Unknown(String message)) {
      throw new TransactionUnavailableException(message);
    }
    if (!(answer instanceof Answer.Refused refused)) {
      throw new AssertionError("a refresh was answered " + answer);
    }
    // Neither says that a read has changed, which a repeat of the transaction could overcome.
    if (refused.equals(Answer.Refused.LOCK_LOST) || refused.equals(Answer.Refused.UNDECIDED)) {
      throw Refusals.exception(refused);
    }
    return switch (refused.reason()) {
      case CONFLICT, NEWER_VERSION, LOCK_NOT_AVAILABLE -> false;
      case TOO_OLD, LOCK_TIMEOUT -> {
        if (isPatient()) {
          throw Refusals.exception(refused);
        }
        yield false;
      }
      case DEADLOCK, ABORTED, DESCRIPTOR_EXPIRED, DEADLINE, CANCELLED, TOO_LARGE, INVALID ->
          throw Refusals.exception(refused);
    };
  }

  /// Returns whether the span is one key whose buffered write has a `readAt` at or below the read's
  /// timestamp.
  boolean isValidatedByWrite(ReadSpan read) {
    return read.span().isPoint() && isValidatedByWrite(read.span().start(), read.validAt());
  }

  private boolean isValidatedByWrite(Key key, Timestamp validAt) {
    WriteBuffer.Write write = writes.visible(key, Integer.MAX_VALUE);
    Timestamp readAt = write == null ? null : write.readAt();
    return readAt != null && !readAt.isAfter(validAt);
  }

  /// Returns the rows of which only the existence or some columns matter, so that other changes are
  /// no conflict.
  Set<Key> looselyRead() {
    Set<Key> keys = new TreeSet<>(reads.parents().keySet());
    for (PartialReads.Read read : reads.partialReads()) {
      if (!isValidatedByWrite(read.key(), read.validAt())) {
        keys.add(read.key());
      }
    }
    return keys;
  }
}
