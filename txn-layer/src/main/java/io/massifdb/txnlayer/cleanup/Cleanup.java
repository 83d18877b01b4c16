package io.massifdb.txnlayer.cleanup;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.routing.RangeSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Finishes a transaction after its client was answered: marks the record COMMITTED, resolves the
/// intents, and only then removes the record (R10).
///
/// Correctness does not depend on this work. A reader that meets a leftover intent resolves it, and
/// garbage collection finds abandoned records. Thread-safe.
public final class Cleanup {
  private static final Duration BUDGET = Duration.ofSeconds(10);

  /// How long an ending transaction waits for the release of its locks. A healthy cluster needs one
  /// round trip.
  private static final Duration RELEASE_WAIT = Duration.ofMillis(200);

  /// The same for a transaction that continues. It is longer, because a late release could drop a
  /// lock that was taken again.
  private static final Duration GIVE_BACK_WAIT = Duration.ofSeconds(2);

  private static final int FOREGROUND_SPANS_MAX = 64;

  private final RangeSender sender;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Announcer announcer;
  private final ResolutionQueue resolutions;
  private final AtomicInteger running = new AtomicInteger();

  public Cleanup(RangeSender sender, Clock clock, Scheduler scheduler) {
    this.sender = sender;
    this.clock = clock;
    this.scheduler = scheduler;
    announcer = new Announcer(sender, this::spawn);
    resolutions = new ResolutionQueue(sender, clock, this::spawn);
  }

  /// Returns the number of unfinished background tasks.
  public int running() {
    return resolutions.unfinished() + running.get();
  }

  /// Cleans up after a commit whose written keys are listed individually.
  public void committed(
      TransactionHeader header, ResolutionQueue.Commit commit, List<KeySpan> onlyLocked) {
    List<KeySpan> spans = new ArrayList<>(commit.written());
    spans.addAll(onlyLocked);
    announce(header, commit.at(), spans);
    finish(commit);
  }

  /// Tells the leaseholders of these written or locked spans that the transaction has committed.
  public void announce(TransactionHeader header, Timestamp at, List<KeySpan> spans) {
    if (!spans.isEmpty()) {
      announcer.announce(header, at, spans);
    }
  }

  /// Commits the record, resolves the intents and removes the record.
  public void finish(ResolutionQueue.Commit commit) {
    resolutions.add(commit);
  }

  /// Cleans up after the record of a large transaction has become COMMITTED.
  public void committedSpans(
      TransactionHeader header, Timestamp at, List<KeySpan> written, List<KeySpan> onlyLocked) {
    spawn(() -> {
      release(header, onlyLocked);
      resolve(header, at, written);
    });
  }

  /// Resolves the intents and locks of a prepared transaction that has ended. It waits briefly, for
  /// the same reason as [#releaseLocksAndWait].
  public void decided(
      TransactionHeader header, @Nullable Timestamp committedAt, List<KeySpan> spans) {
    if (spans.size() > FOREGROUND_SPANS_MAX) {
      resolve(header, committedAt, spans);
      return;
    }
    CompletableFuture<Void> released = new CompletableFuture<>();
    spawn(() -> {
      try {
        sweep(header, committedAt, spans, () -> released.complete(null));
      } finally {
        released.complete(null);
      }
    });
    await(released, RELEASE_WAIT);
  }

  /// Removes the intents of an aborted transaction. Its record stays (R10).
  public void aborted(TransactionHeader header, List<KeySpan> written) {
    spawn(() -> resolve(header, null, written));
  }

  /// Rolls back a transaction that has flushed intents: writes ABORTED, then removes the intents.
  /// If the record is unreachable, its heartbeats have stopped, and the next request that meets an
  /// intent aborts it.
  ///
  /// @param flushed completes when no more intents are in flight
  public void abandoned(
      TransactionHeader header, Key anchor, List<KeySpan> written, CompletableFuture<?> flushed) {
    spawn(() -> {
      Request abort = new Request.EndTransaction(anchor, new CommitForm.Abort(written));
      Answer answer = sender.send(header, List.of(abort), BUDGET).getFirst();
      if (answer instanceof Answer.Aborted) {
        await(flushed, BUDGET);
        resolve(header, null, written);
      }
    });
  }

  public void releaseLocks(TransactionHeader header, List<KeySpan> locked) {
    if (!locked.isEmpty()) {
      spawn(() -> release(header, locked));
    }
  }

  /// Releases the locks of a transaction that ends without writing. It waits because the client may
  /// at once tell another client to take these rows with SKIP LOCKED.
  public void releaseLocksAndWait(TransactionHeader header, List<KeySpan> locked) {
    sendAndWait(header, releases(locked), RELEASE_WAIT);
  }

  /// Releases some locks of a transaction that continues, and waits for the release.
  public void releaseSomeLocks(TransactionHeader header, List<Request> releases) {
    if (!releases.isEmpty()) {
      sendAndWait(header, releases, GIVE_BACK_WAIT);
    }
  }

  private void sendAndWait(TransactionHeader header, List<Request> releases, Duration limit) {
    CompletableFuture<Void> released = new CompletableFuture<>();
    spawn(() -> {
      try {
        sender.sendAcross(header, releases, BUDGET, null);
      } finally {
        released.complete(null);
      }
    });
    await(released, limit);
  }

  private void await(CompletableFuture<?> future, Duration limit) {
    try {
      clock.await(future, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void release(TransactionHeader header, List<KeySpan> locked) {
    if (!locked.isEmpty()) {
      sender.sendAcross(header, releases(locked), BUDGET, null);
    }
  }

  private static List<Request> releases(List<KeySpan> locked) {
    return locked.stream().<Request>map(Request.ReleaseLocks::new).toList();
  }

  /// Resolves a large transaction at background priority. Readers can pass its intents meanwhile.
  private void resolve(
      TransactionHeader header, @Nullable Timestamp committedAt, List<KeySpan> written) {
    if (written.stream().allMatch(KeySpan::isPoint)) {
      sweep(header, committedAt, written, () -> {});
    } else {
      scheduler.spawnBackground(
          "resolve", counted(() -> sweep(header, committedAt, written, () -> {})));
    }
  }

  private void sweep(
      TransactionHeader header,
      @Nullable Timestamp committedAt,
      List<KeySpan> written,
      Runnable resolved) {
    List<Request> requests = new ArrayList<>();
    for (KeySpan span : written) {
      requests.add(new Request.ResolveIntent(span, header.id(), committedAt));
    }
    Answer answer =
        requests.isEmpty()
            ? new Answer.Done()
            : new SpanSweep(sender, null, BUDGET, null).run(requests);
    resolved.run();
    if (committedAt != null && answer instanceof Answer.Done) {
      sender.send(null, List.of(new Request.RemoveRecord(anchor(header), header.id())), BUDGET);
    }
  }

  private static Key anchor(TransactionHeader header) {
    Key anchor = header.anchor();
    if (anchor == null) {
      throw new AssertionError("a commit without an anchor: " + header.id());
    }
    return anchor;
  }

  private void spawn(Runnable task) {
    Runnable counted = counted(task);
    scheduler.spawnShort(
        "cleanup",
        Work.inherit(() -> {
          Work.waitsFor(null); // no statement waits for this
          counted.run();
        }));
  }

  private Runnable counted(Runnable task) {
    running.incrementAndGet();
    return () -> {
      try {
        task.run();
      } finally {
        running.decrementAndGet();
      }
    };
  }
}
