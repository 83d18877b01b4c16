package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * What a client has sent since it was last told that the server is ready: a query text, or the
 * messages up to a Sync. As long as the answers have not left, they can be taken back and the
 * messages served again, so that a batch, or a whole transaction in one text, gets over a conflict
 * as a single statement does. Whether what they did can be undone is for the session to say.
 */
final class Round {
  /** A longer round is not kept. */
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

  /** {@code server} gets each message with those behind it that are served again too. */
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
