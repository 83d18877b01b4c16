package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.MergeStep;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.StagedWrite;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Random values of every case, from one seed.
final class Samples {
  private final Random random;

  Samples(long seed) {
    random = new Random(seed);
  }

  byte[] bytes() {
    byte[] bytes = new byte[random.nextInt(6)];
    random.nextBytes(bytes);
    return bytes;
  }

  byte @Nullable [] maybeBytes() {
    return random.nextBoolean() ? bytes() : null;
  }

  Key key() {
    return new Key(bytes());
  }

  KeySpan span() {
    Key start = key();
    return random.nextBoolean()
        ? KeySpan.of(start)
        : new KeySpan(start, Keys.append(start, new byte[2]));
  }

  private KeySpans spans() {
    KeySpan first = span();
    KeySpan second = span();
    return first.overlaps(second)
        ? KeySpans.of(first)
        : new KeySpans(
            Stream.of(first, second).sorted(Comparator.comparing(KeySpan::start)).toList());
  }

  Timestamp timestamp() {
    return new Timestamp(random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextLong(Long.MAX_VALUE));
  }

  @Nullable Timestamp maybeTimestamp() {
    return random.nextBoolean() ? timestamp() : null;
  }

  TransactionId transaction() {
    return new TransactionId(timestamp());
  }

  StagedWrite staged() {
    return new StagedWrite(key(), random.nextInt(Integer.MAX_VALUE));
  }

  KeyValue pair() {
    return new KeyValue(key(), maybeBytes());
  }

  <T> List<T> list(Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      list.add(element.get());
    }
    return list;
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  RangeDescriptor range() {
    return new RangeDescriptor(
        new RangeId(random.nextLong(Long.MAX_VALUE)),
        span(),
        list(() ->
            new ReplicaDescriptor(
                new NodeId(random.nextInt(9)), random.nextLong(99), random.nextBoolean())),
        random.nextLong(99),
        new RangeEpoch(random.nextLong(99), random.nextLong(99)));
  }

  static final int REQUEST_CASES = 37;

  Request request(int which) {
    LockStrength lock = oneOf(List.of(LockStrength.values()));
    WaitPolicy wait = oneOf(List.of(WaitPolicy.values()));
    int sequence = random.nextInt(Integer.MAX_VALUE);
    return switch (which) {
      case 0 -> new Request.Get(key(), lock, wait, oneOf(List.of(LockCondition.values())));
      case 1 -> {
        KeySpans spans = spans();
        yield new Request.Scan(
            spans,
            spans.isSingle() && random.nextBoolean(),
            maybeBytes(),
            random.nextLong(999),
            random.nextLong(999),
            lock,
            wait,
            list(this::pair),
            maybeBytes(),
            random.nextBoolean());
      }
      case 2 ->
          new Request.Refresh(
              span(),
              timestamp(),
              timestamp(),
              sequence % 2 == 0,
              random.nextBoolean(),
              sequence % 3 == 0 ? new ScanFilter(new byte[] {1, 2}, sequence % 4 < 2) : null);
      case 3 ->
          new Request.Put(
              key(),
              bytes(),
              sequence,
              maybeTimestamp(),
              random.nextBoolean() ? null : outcome(),
              maybeLock());
      case 4 ->
          random.nextBoolean()
              ? new Request.ConditionalPut(key(), bytes(), sequence)
              : run(sequence);
      case 5 ->
          random.nextBoolean()
              ? new Request.Lock(key(), maybeTimestamp(), maybeLock())
              : new Request.Delete(
                  key(),
                  sequence,
                  maybeTimestamp(),
                  random.nextBoolean() ? null : outcome(),
                  maybeLock());
      case 6 -> new Request.EndTransaction(key(), form());
      case 7 ->
          new Request.PushTransaction(
              key(),
              transaction(),
              timestamp(),
              random.nextBoolean(),
              oneOf(List.of(CoordinatorStatus.values())));
      case 8 -> new Request.QueryIntent(key(), transaction(), sequence, timestamp());
      case 9 ->
          new Request.RecoverTransaction(key(), transaction(), timestamp(), random.nextBoolean());
      case 10 -> new Request.HeartbeatTransaction(key(), transaction());
      case 11 -> new Request.ResolveIntent(span(), transaction(), maybeTimestamp());
      case 12 -> new Request.RemoveRecord(key(), transaction());
      case 13 ->
          sequence % 2 == 0
              ? new Request.ReleaseLocks(span())
              : new Request.ReleaseLocks(span(), true, LockStrength.SHARED);
      case 14 -> new Request.MetaGet(key());
      case 15 -> new Request.MetaScan(span(), random.nextBoolean(), random.nextInt(99));
      case 16 ->
          new Request.MetaPut(
              key(),
              maybeBytes(),
              maybeBytes(),
              random.nextBoolean()
                  ? null
                  : new MetaCounter(
                      random.nextLong(),
                      random.nextLong(),
                      random.nextBoolean(),
                      random.nextLong()));
      case 17 -> new Request.Split(key(), random.nextBoolean());
      case 18 -> new Request.TransferLease(key(), new NodeId(random.nextInt(9)));
      case 19 -> new Request.Upkeep.CloseTimestamps(key(), timestamp());
      case 20 -> new Request.Upkeep.ClearSpan(span(), timestamp(), true);
      case 21 -> new Request.TrimIntents(span(), sequence, random.nextInt(999));
      case 22 -> new Request.Merge(key());
      case 23 ->
          new Request.Upkeep.Merging(
              key(),
              new RangeId(random.nextInt(99)),
              new RangeId(random.nextInt(99)),
              timestamp(),
              oneOf(List.of(MergeStep.values())));
      case 26 -> {
        SortedEntries.Builder entries = new SortedEntries.Builder();
        entries.add(Key.of(4, random.nextInt(256)), bytes());
        entries.add(Key.of(5), bytes());
        yield new Request.Upkeep.Ingest(
            entries.take(), timestamp(), maybeTimestamp(), random.nextBoolean());
      }
      case 30 ->
          new Request.Upkeep.AnnounceCommit(
              key(),
              new TransactionId(timestamp()),
              timestamp(),
              list(() ->
                  new Request.Upkeep.AnnounceCommit.Part(
                      new RangeId(random.nextInt(99)), random.nextInt(9))));
      case 31 ->
          new Request.Upkeep.DelegatedCommit(
              key(),
              list(() ->
                  new Request.Upkeep.DelegatedCommit.Batch(
                      new RangeId(1 + random.nextInt(99)),
                      new RangeEpoch(1 + random.nextInt(9), 1 + random.nextInt(9)),
                      list(() -> request(random.nextInt(8))))));
      case 24 -> new Request.Upkeep.Unsplit(key());
      case 28 -> new Request.Upkeep.KeepHistory(span(), timestamp(), timestamp());
      case 29 -> {
        ChangeMode mode = oneOf(List.of(ChangeMode.values()));
        KeySpans spans =
            new KeySpans(List.of(KeySpan.prefix(Key.of(4)), KeySpan.prefix(Key.of(7))));
        Timestamp from = mode == ChangeMode.LIVE ? Timestamp.ZERO : timestamp();
        yield new Request.Upkeep.ReadChanges(
            new ChangeQuery(
                spans,
                from,
                Timestamp.max(from, timestamp()),
                mode,
                random.nextBoolean(),
                random.nextBoolean()),
            timestamp(),
            random.nextLong(999));
      }
      case 27 -> new Request.Upkeep.MeasureSpan(span());
      case 25 ->
          new Request.Upkeep.ChangeVoters(
              key(),
              list(() -> new NodeId(random.nextInt(9))),
              list(() -> new NodeId(random.nextInt(9))));
      case 32 ->
          new Request.PrepareLock(
              span(),
              oneOf(
                  List.of(
                      LockStrength.KEY_SHARED,
                      LockStrength.SHARED,
                      LockStrength.NO_KEY_EXCLUSIVE,
                      LockStrength.EXCLUSIVE)),
              random.nextBoolean());
      case 36 -> new Request.Upkeep.Erase(span(), maybeBytes(), sequence, random.nextBoolean());
      case 35 ->
          new Request.LockPredicate(
              span(),
              timestamp(),
              sequence % 3 == 0 ? new ScanFilter(new byte[] {1, 2}, sequence % 4 < 2) : null);
      case 34 ->
          new Request.ReopenTransaction(
              key(),
              new TransactionId(new Timestamp(random.nextInt(1_000))),
              new Timestamp(random.nextInt(1_000)),
              random.nextBoolean());
      case 33 ->
          new Request.DecidePrepared(
              key(),
              new TransactionId(new Timestamp(random.nextInt(1_000))),
              oneOf(List.of(Request.DecidePrepared.Decision.values())));
      default -> throw new AssertionError(which);
    };
  }

  private CommitForm form() {
    return switch (random.nextInt(6)) {
      case 4 -> new CommitForm.Prepared(list(this::span), new KeyValue(key(), key().bytes()));
      case 0 -> new CommitForm.OnePhase(list(this::span), random.nextBoolean(), timestamp());
      case 1 -> new CommitForm.Stage(list(this::staged), list(this::span), timestamp());
      case 2 -> new CommitForm.Pending();
      case 3 -> new CommitForm.Commit(timestamp(), list(this::span), timestamp());
      default -> new CommitForm.Abort(list(this::span));
    };
  }

  static final int ANSWER_CASES = 20;

  Answer answer(int which) {
    @Nullable Key resume = random.nextBoolean() ? key() : null;
    return switch (which) {
      case 0 -> new Answer.Value(maybeBytes(), timestamp());
      case 1 -> new Answer.Pairs(list(this::pair), resume);
      case 2 ->
          new Answer.Output(
              bytes(),
              random.nextLong(999),
              random.nextLong(9999),
              List.of(key(), key()),
              resume,
              list(this::pair));
      case 3 -> new Answer.ProgramFailed(bytes());
      case 4 -> new Answer.Placed(timestamp());
      case 5 -> new Answer.AlreadyCommitted(timestamp());
      case 6 -> new Answer.ConditionFailed(bytes(), random.nextBoolean() ? null : key());
      case 7 -> new Answer.Refused(oneOf(List.of(Answer.Reason.values())), "é𐍈");
      case 8 -> new Answer.Unknown("lost");
      case 9 -> new Answer.Committed(timestamp());
      case 10 -> new Answer.Staged();
      case 11 -> new Answer.Pushed(timestamp());
      case 12 -> new Answer.Aborted();
      case 13 -> new Answer.State(state());
      case 14 -> new Answer.InPlace(random.nextBoolean());
      case 15 ->
          random.nextBoolean()
              ? new Answer.Done()
              : random.nextBoolean()
                  ? new Answer.Partial(key())
                  : new Answer.Outdated(new DepartedRow(key(), timestamp(), outcome()));
      case 19 ->
          new Answer.Erased(
              random.nextLong(999),
              random.nextLong(9999),
              timestamp(),
              list(this::span),
              list(this::key),
              resume);
      case 16 -> new Answer.MetaConflict(maybeBytes());
      case 18 ->
          new Answer.Changes(
              new ChangePage(
                  list(() ->
                      new Change(key(), timestamp(), transaction(), maybeBytes(), maybeBytes())),
                  resume == null ? null : new ChangePosition(resume, timestamp())));
      case 17 ->
          new Answer.Size(
              random.nextLong(1L << 40), random.nextLong(1L << 30), random.nextLong(1L << 30));
      default -> throw new AssertionError(which);
    };
  }

  private RecordState state() {
    return switch (random.nextInt(7)) {
      case 5 -> new RecordState.Prepared(list(this::span));
      case 0 -> new RecordState.Absent();
      case 1 -> new RecordState.Pending(timestamp(), random.nextBoolean());
      case 2 ->
          new RecordState.Staging(
              timestamp(), list(this::staged), list(this::span), random.nextBoolean());
      case 3 -> new RecordState.Committed(timestamp());
      case 4 -> new RecordState.Aborted();
      default -> new RecordState.Unknown();
    };
  }

  BatchRequest batch() {
    TransactionHeader header =
        random.nextBoolean()
            ? new TransactionHeader(
                transaction(),
                random.nextBoolean() ? key() : null,
                new NodeId(random.nextInt(9)),
                timestamp(),
                random.nextBoolean() ? random.nextInt(999) : Integer.MAX_VALUE)
            : null;
    return new BatchRequest(
        new RangeId(random.nextLong(999)),
        new RangeEpoch(random.nextLong(99), random.nextLong(99)),
        header,
        list(() -> request(random.nextInt(REQUEST_CASES))),
        random.nextLong(99_999));
  }

  static final int RESULT_CASES = 6;

  BatchResult result(int which) {
    return switch (which) {
      case 0 ->
          new BatchResult.Answers(
              list(() -> answer(random.nextInt(ANSWER_CASES))), maybeTimestamp());
      case 1 ->
          new BatchResult.NotLeaseholder(
              random.nextBoolean() ? new NodeId(random.nextInt(9)) : null,
              random.nextBoolean() ? range() : null);
      case 2 -> new BatchResult.RangeMismatch(list(this::range));
      case 3 -> new BatchResult.RangeNotFound();
      case 4 -> new BatchResult.Unavailable("starting");
      case 5 -> new BatchResult.Ambiguous("connection lost");
      default -> throw new AssertionError(which);
    };
  }

  private ConfirmedLock maybeLock() {
    return random.nextBoolean() ? null : new ConfirmedLock(timestamp(), random.nextBoolean());
  }

  private RowOutcome outcome() {
    return random.nextBoolean()
        ? new RowOutcome.Moved(key())
        : oneOf(List.of(RowOutcome.Gone.values()));
  }

  private Request run(int sequence) {
    Key first = key();
    return new Request.WriteRun(
        List.of(
            new Request.ConditionalPut(first, bytes(), sequence),
            new Request.Put(
                Keys.append(first, new byte[] {1}), bytes(), sequence, maybeTimestamp()),
            new Request.Delete(Keys.append(first, new byte[] {2}), sequence, maybeTimestamp()),
            new Request.Lock(Keys.append(first, new byte[] {3}), maybeTimestamp(), maybeLock())));
  }
}
