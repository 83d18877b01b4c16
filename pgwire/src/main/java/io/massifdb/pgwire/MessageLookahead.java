package io.massifdb.pgwire;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Looks ahead at the messages received after the current one, without consuming them.
public final class MessageLookahead {
  private final List<FrontendMessage> repeated;
  private final FrontendDecoder decoder;

  /// @param repeated the rest of a transaction that is being repeated; it comes before the
  ///   decoder's bytes
  MessageLookahead(List<FrontendMessage> repeated, FrontendDecoder decoder) {
    this.repeated = repeated;
    this.decoder = decoder;
  }

  public boolean isSyncNext() {
    return repeated.isEmpty()
        ? decoder.isSyncNext()
        : repeated.getFirst() instanceof FrontendMessage.Sync;
  }

  /// Whether a Parse or a Bind is next, or has begun to arrive.
  public boolean isStatementNext() {
    if (repeated.isEmpty()) {
      return decoder.isNext('B') || decoder.isNext('P');
    }
    FrontendMessage next = repeated.getFirst();
    return next instanceof FrontendMessage.Bind || next instanceof FrontendMessage.Parse;
  }

  /// Returns a supplier of the messages, then null. It is valid only while the current message is
  /// served.
  public Supplier<@Nullable FrontendMessage> messages() {
    var first = repeated.iterator();
    Supplier<@Nullable FrontendMessage> then = decoder.peek();
    return () -> first.hasNext() ? first.next() : then.get();
  }
}
