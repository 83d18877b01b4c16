package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.raft.Message;
import io.massifdb.rangestore.wire.RaftMessageCodec;

/// Dispatches frames from other stores to the groups.
final class IncomingFrames {
  private final RaftLoop loop;
  private final AbsentVoter voter;

  IncomingFrames(RaftLoop loop) {
    this.loop = loop;
    this.voter = new AbsentVoter(loop);
  }

  /// On a transport thread.
  void take(NodeId from, byte[] bytes) {
    RaftMessageCodec.Frame frame = RaftMessageCodec.decode(bytes);
    loop.post(() -> {
      loop.links().received(from, frame);
      frame.envelopes().forEach(each -> step(from, each));
      frame.removals().forEach(this::removed);
      frame.stateRequests().forEach(stateRequest -> onStateRequest(from, stateRequest));
    });
  }

  private void step(NodeId from, RaftMessageCodec.Envelope envelope) {
    if (envelope.message() instanceof Message.AppendEntries append
        && !append.entries().isEmpty()
        && loop.isPaused(envelope.range())) {
      return;
    }
    Group group = loop.present(envelope.range());
    if (group != null) {
      Message message =
          envelope.message() instanceof Message.AppendEntries append
                  && append.to() == group.replicaId()
              ? loop.intake().fit(from, group, append)
              : envelope.message();
      if (message != null) {
        group.step(from, message, envelope.sleep());
      }
    } else if (loop.opening()
        .lostState()
        .lacksOnlyState(envelope.range(), envelope.message().to())) {
      answerForStateless(from, envelope.range(), envelope.message());
    } else {
      answerForAbsent(from, envelope.range(), envelope.message());
    }
  }

  /// Answers for a replica that lost its state but not its log. It must not reject entries: the
  /// leader knows that the log has them, and would ignore the rejection as stale. So it requests
  /// its state outside of Raft, and ignores votes and entries until then.
  private void answerForStateless(NodeId from, RangeId range, Message message) {
    if (message instanceof Message.Heartbeat beat) {
      answerForAbsent(from, range, beat);
      if (!loop.opening().lostState().isUnderWay(range)) {
        loop.frames().addStateRequest(from, range, beat.to());
      }
    }
  }

  /// Handles a member's request for a snapshot: it has lost its state, or has no room for the log.
  private void onStateRequest(NodeId from, RaftMessageCodec.Notice stateRequest) {
    Group group = loop.present(stateRequest.range());
    if (group != null) {
      group.sendState(from, stateRequest.replicaId());
    }
  }

  /// Another member says that this store's replica was removed.
  private void removed(RaftMessageCodec.Notice notice) {
    Group group = loop.present(notice.range());
    if (group != null && group.replicaId() == notice.replicaId()) {
      group.leave();
    }
  }

  /// Answers for a replica that does not exist yet, so that the leader sends a snapshot. The answer
  /// promises nothing and so needs no state. It has no stamp, so it extends no lease. If there is
  /// no leader, [AbsentVoter] helps to elect one.
  private void answerForAbsent(NodeId from, RangeId range, Message message) {
    if (message.to() <= loop.highestRemovedReplica(range)
        || loop.absorptions().of(range).isPresent()) {
      return; // the replica is gone, so the sender is out of date
    }
    switch (message) {
      case Message.AppendEntries append ->
          loop.frames()
              .add(
                  from,
                  range,
                  new Message.AppendResponse(
                      append.to(),
                      append.from(),
                      append.term(),
                      append.previousIndex(),
                      true,
                      0,
                      0,
                      0),
                  0);
      case Message.Heartbeat beat ->
          loop.frames()
              .add(
                  from,
                  range,
                  new Message.HeartbeatResponse(beat.to(), beat.from(), beat.term(), 0, 0),
                  0);
      case Message.PreVoteRequest request -> voter.answer(from, range, request);
      case Message.VoteRequest request -> voter.answer(from, range, request);
      default -> {}
    }
  }
}
