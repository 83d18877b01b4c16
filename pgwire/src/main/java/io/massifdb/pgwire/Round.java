package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// The messages that a client has sent since the last ReadyForQuery: a simple query, or everything
/// up to a Sync. While no response has been sent, the responses can be discarded and the messages
/// replayed. So a batch, or a whole transaction in one query, is retried after a conflict as a
/// single statement is. The session decides whether their effects can be undone.
final class Round {
  /// A larger round is not kept, and so cannot be retried.
  private static final long BYTES_MAX = 16 << 20;

  private static final int MESSAGE_BYTES = 64;

  private final SessionPort session;
  private final MessageWriter writer;
  private final long mark;
  private final List<FrontendMessage> messages = new ArrayList<>();
  private long bytes;

  Round(SessionPort session, MessageWriter writer) {
    this.session = session;
    this.writer = writer;
    this.mark = writer.mark();
    session.beginRound();
  }

  /// Serves the message, and replays the round after a conflict. `server` gets each message
  /// together with the replayed messages that follow it.
  void serve(FrontendMessage message, BiConsumer<FrontendMessage, List<FrontendMessage>> server) {
    keep(message);
    List<FrontendMessage> due = List.of(message);
    while (true) {
      try {
        for (int i = 0; i < due.size(); i++) {
          server.accept(
              due.get(i), i + 1 == due.size() ? List.of() : due.subList(i + 1, due.size()));
        }
        return;
      } catch (SqlException failure) {
        if (bytes > BYTES_MAX || !session.mayRepeatRound() || !writer.rewind(mark)) {
          throw failure;
        }
        session.undoRound();
        due = messages;
      }
    }
  }

  private void keep(FrontendMessage message) {
    bytes += MESSAGE_BYTES + size(message);
    if (bytes > BYTES_MAX) {
      messages.clear();
    } else {
      messages.add(message);
    }
  }

  private static long size(FrontendMessage message) {
    if (message instanceof FrontendMessage.Bind bind) {
      long size = 0;
      for (byte[] value : bind.parameters()) {
        size += value == null ? 1 : value.length;
      }
      return size;
    }
    if (message instanceof FrontendMessage.CopyData) {
      return BYTES_MAX;
    }
    return message instanceof FrontendMessage.Parse parse ? parse.sql().length() : 0;
  }
}
