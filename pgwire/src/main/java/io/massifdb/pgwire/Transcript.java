package io.massifdb.pgwire;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The messages that a client has sent in its open transaction, so that the connection can serve
/// them again after a conflict (R19). Confined to the connection's thread.
final class Transcript {
  /// A transaction with more input is not kept, and so cannot be repeated.
  private static final long BYTES_MAX = 16 << 20;

  private static final int MESSAGE_BYTES = 128;
  private static final int VALUE_BYTES = 24;

  private List<FrontendMessage> kept = new ArrayList<>();
  private long bytes;

  /// The messages that must be served before any further input.
  private List<FrontendMessage> due = List.of();

  /// Adds a message that is about to be served. Returns false if there is no room for it.
  boolean keep(FrontendMessage message, SessionPort session) {
    bytes += MESSAGE_BYTES + size(message);
    kept.add(message);
    return bytes <= BYTES_MAX && session.mayKeep(bytes);
  }

  /// Forgets the messages that were served. Those that are due stay so.
  void clear(SessionPort session) {
    if (bytes > 0) {
      kept = new ArrayList<>();
      bytes = 0;
      var _ = session.mayKeep(0);
    }
  }

  /// Makes all messages due again. They are kept anew as they are served.
  void rewind() {
    kept.addAll(due);
    due = kept;
    kept = new ArrayList<>();
    bytes = 0;
  }

  @Nullable FrontendMessage takeDue() {
    if (due.isEmpty()) {
      return null;
    }
    FrontendMessage first = due.getFirst();
    due = due.size() == 1 ? List.of() : due.subList(1, due.size());
    return first;
  }

  List<FrontendMessage> due() {
    return due;
  }

  /// Drops all but the last `count` of the due messages.
  void skipTo(int count) {
    due = due.subList(due.size() - count, due.size());
  }

  private static long size(FrontendMessage message) {
    return switch (message) {
      case FrontendMessage.Query(String sql) -> sql.length();
      case FrontendMessage.Parse parse -> parse.sql().length();
      case FrontendMessage.Bind bind -> size(bind.parameters());
      case FrontendMessage.FunctionCall call -> size(call.arguments());
      case FrontendMessage.CopyData(byte[] content) -> content.length;
      default -> 0;
    };
  }

  private static long size(List<byte @Nullable []> values) {
    long size = 0;
    for (byte[] value : values) {
      size += VALUE_BYTES + (value == null ? 0 : value.length);
    }
    return size;
  }
}
