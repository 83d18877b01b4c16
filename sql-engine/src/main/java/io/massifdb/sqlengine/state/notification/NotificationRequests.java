package io.massifdb.sqlengine.state.notification;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.txnlayer.TransactionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The LISTEN, UNLISTEN and NOTIFY of a transaction, which take effect when it commits.
public final class NotificationRequests {
  private static final int PAYLOAD_BYTES_MAX = 7999;
  private static final int CHANNEL_BYTES_MAX = 63;

  /// The commit stores all notifications as one value, which has the size limit of a row.
  private static final long TOTAL_BYTES_MAX = TransactionLimits.DEFAULT.onePhaseBytesMax();

  private final List<Request> requests = new ArrayList<>();

  /// Each text is sent once for a channel, as in PostgreSQL.
  private final Set<Request.Notify> distinct = new HashSet<>();

  private long totalBytes;

  public sealed interface Request {
    record Listen(String channel) implements Request {}

    /// A null `channel` means all channels.
    record Unlisten(@Nullable String channel) implements Request {}

    record Notify(String channel, String payload) implements Request {}
  }

  public void add(Request request) {
    if (request instanceof Request.Notify notify) {
      check(notify.channel(), notify.payload());
      if (distinct.contains(notify)) {
        return;
      }
      if (totalBytes + bytes(notify) > TOTAL_BYTES_MAX) {
        throw new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "the notifications of a transaction can have at most " + TOTAL_BYTES_MAX + " bytes");
      }
      distinct.add(notify);
      totalBytes += bytes(notify);
    }
    requests.add(request);
  }

  private static void check(String channel, String payload) {
    if (channel.isEmpty()) {
      throw invalidParameter("channel name cannot be empty");
    }
    if (bytes(channel) > CHANNEL_BYTES_MAX) {
      throw invalidParameter("channel name too long");
    }
    if (bytes(payload) > PAYLOAD_BYTES_MAX) {
      throw invalidParameter("payload string too long");
    }
  }

  private static int bytes(Request.Notify notify) {
    return bytes(notify.channel()) + bytes(notify.payload());
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  public boolean hasListen() {
    return !requests.isEmpty() && requests.stream().anyMatch(Request.Listen.class::isInstance);
  }

  public List<Request> all() {
    return List.copyOf(requests);
  }

  /// Returns the number of requests, as a mark for a savepoint.
  public int mark() {
    return requests.size();
  }

  public void rollbackTo(int mark) {
    while (requests.size() > mark) {
      if (requests.removeLast() instanceof Request.Notify notify) {
        distinct.remove(notify);
        totalBytes -= bytes(notify);
      }
    }
  }

  public void clear() {
    rollbackTo(0);
  }
}
