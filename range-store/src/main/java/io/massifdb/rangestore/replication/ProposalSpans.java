package io.massifdb.rangestore.replication;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.raft.Message;
import io.massifdb.raft.ProposalAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Traces how long each voter takes to make a traced proposal durable. The leader measures that, so
/// Raft messages carry no trace context. Confined to the loop's thread.
public final class ProposalSpans {
  /// The span of a voter that has not answered ends this long after the outcome, which is before
  /// the group sleeps.
  private static final int TICKS_AFTER_OUTCOME = 15;

  private static final int OPEN_MAX = 1024;

  private static final class Append {
    final long voter;
    final ProposalAnswer.Appended entry;
    final Span span;
    final CompletableFuture<?> outcome;
    int ticksLeft = TICKS_AFTER_OUTCOME;

    Append(long voter, ProposalAnswer.Appended entry, Span span, CompletableFuture<?> outcome) {
      this.voter = voter;
      this.entry = entry;
      this.span = span;
      this.outcome = outcome;
    }
  }

  private final List<Append> open = new ArrayList<>();

  /// Starts a span that lasts until the outcome. Call it on the proposer's thread.
  public static Span begin(
      RangeId range, int commandBytes, CompletableFuture<ProposalOutcome> outcome) {
    Span span = Span.current().detached("raft propose");
    if (span.isRecording()) {
      span.set("massif.range.id", range.value());
      span.set("massif.raft.bytes", commandBytes);
      var _ =
          outcome.thenAccept(result -> {
            if (!(result instanceof ProposalOutcome.Applied)) {
              span.fail(result.getClass().getSimpleName());
            }
            span.close();
          });
    }
    return span;
  }

  /// The proposal has entered the leader's log, which is not synced yet.
  public void appended(
      Span proposal,
      ProposalAnswer.Appended entry,
      CompletableFuture<?> outcome,
      long leader,
      List<Long> voters,
      MemberAddresses addresses) {
    proposal.set("massif.raft.index", entry.index());
    proposal.set("massif.raft.term", entry.term());
    if (open.size() >= OPEN_MAX) {
      return;
    }
    for (long voter : voters) {
      Span span = proposal.detached(voter == leader ? "raft sync" : "raft replicate");
      NodeId node = addresses.of(voter);
      if (node != null && voter != leader) {
        span.set("massif.peer.node.id", node.value());
      }
      open.add(new Append(voter, entry, span, outcome));
    }
  }

  /// Observes a message for the core, from another member or from the local log.
  public void heard(Message message) {
    if (!open.isEmpty() && message instanceof Message.AppendResponse answer && !answer.rejected()) {
      open.removeIf(append -> endIfStored(append, answer));
    }
  }

  private static boolean endIfStored(Append append, Message.AppendResponse answer) {
    boolean stored =
        answer.from() == append.voter
            && answer.term() == append.entry.term()
            && answer.index() >= append.entry.index();
    if (stored) {
      append.span.close();
    }
    return stored;
  }

  public void tick() {
    if (!open.isEmpty()) {
      open.removeIf(ProposalSpans::endIfLate);
    }
  }

  private static boolean endIfLate(Append append) {
    if (!append.outcome.isDone() || --append.ticksLeft > 0) {
      return false;
    }
    giveUp(append);
    return true;
  }

  public void close() {
    open.forEach(ProposalSpans::giveUp);
    open.clear();
  }

  private static void giveUp(Append append) {
    append.span.fail("no answer");
    append.span.close();
  }
}
