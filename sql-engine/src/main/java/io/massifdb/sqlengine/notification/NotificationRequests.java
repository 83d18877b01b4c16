package io.massifdb.sqlengine.notification;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The LISTEN, UNLISTEN and NOTIFY of a transaction, which take effect when it commits. */
public final class NotificationRequests {
  private static final int PAYLOAD_BYTES_MAX = 7999;
  private static final int CHANNEL_BYTES_MAX = 63;

  private final List<Request> requests = new ArrayList<>();

  public sealed interface Request {
    record Listen(String channel) implements Request {}

    /** {@code channel} null: of all. */
    record Unlisten(@Nullable String channel) implements Request {}

    record Notify(String channel, String payload) implements Request {}
  }

  void add(Request request) {
    if (request instanceof Request.Notify(String channel, String payload)) {
      check(channel, payload);
    }
    requests.add(request);
  }

  private static void check(String channel, String payload) {
    if (channel.isEmpty()) {
      throw invalid("channel name cannot be empty");
    }
    if (bytes(channel) > CHANNEL_BYTES_MAX) {
      throw invalid("channel name too long");
    }
    if (bytes(payload) > PAYLOAD_BYTES_MAX) {
      throw invalid("payload string too long");
    }
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
  }

  public List<Request> all() {
    return List.copyOf(requests);
  }

  /** How many there are, for a savepoint. */
  public int mark() {
    return requests.size();
  }

  public void rollbackTo(int mark) {
    requests.subList(mark, requests.size()).clear();
  }

  public void clear() {
    requests.clear();
  }
}
