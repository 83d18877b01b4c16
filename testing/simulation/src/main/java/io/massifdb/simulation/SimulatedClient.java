package io.massifdb.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.simulation.workload.Connection;
import io.massifdb.testkit.Timeline;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A PostgreSQL client over a [SimulatedSocket]: one statement or pipeline at a time, answers as
/// text. A broken connection and an answer that takes too long are `08006`, after which the client
/// has to connect again. Confined to one virtual thread.
final class SimulatedClient implements SimulatedSocket.Receiver, Connection {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int HEADER_BYTES = 5;

  /// No types, no formats: everything is text.
  private static final byte[] NO_FORMATS = {0, 0};

  private final Timeline timeline;
  private final Clock clock;
  private final String name;
  private final SimulatedSocket socket;
  private final @Nullable Runnable cancelled;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private CompletableFuture<Boolean> news = new CompletableFuture<>();
  private ByteBuffer unread = ByteBuffer.allocate(0);
  private final List<String> warnings = new ArrayList<>();
  private boolean broken;

  /// @param cancelled is called during each wait, and throws to end it
  SimulatedClient(
      Timeline timeline,
      Clock clock,
      String name,
      SimulatedSqlPort port,
      @Nullable Runnable cancelled) {
    this.cancelled = cancelled;
    this.timeline = timeline;
    this.clock = clock;
    this.name = name;
    this.socket = port.accept(this);
  }

  /// Connects and logs in.
  static SimulatedClient connect(
      Timeline timeline, Clock clock, String name, SimulatedSqlPort port) {
    return connect(timeline, clock, name, port, "massif");
  }

  static SimulatedClient connect(
      Timeline timeline, Clock clock, String name, SimulatedSqlPort port, String database) {
    SimulatedClient client = new SimulatedClient(timeline, clock, name, port, null);
    client.logIn(database, false);
    return client;
  }

  void logIn(String database, boolean replication) {
    socket.send(startup(database, replication));
    var _ = untilReady("login");
  }

  private static byte[] startup(String database, boolean replication) {
    String mode = replication ? "replication\0database\0" : "";
    byte[] parameters =
        ("user\0massif\0database\0" + database + "\0" + mode + "\0").getBytes(UTF_8);
    return ByteBuffer.allocate(8 + parameters.length)
        .putInt(8 + parameters.length)
        .putInt(3 << 16)
        .put(parameters)
        .array();
  }

  @Override
  public Answer query(String sql, Object... parameters) {
    if (parameters.length == 0) {
      socket.send(message('Q', text(sql)));
      return untilReady(sql);
    }
    sendWithSync(List.of(Call.of(sql, parameters)));
    return untilReady(sql + " " + Arrays.toString(parameters));
  }

  @Override
  public List<Answer> pipeline(List<Call> calls) {
    sendWithSync(calls);
    return allUntilReady(calls.toString());
  }

  /// The lines do not wait for the server's go-ahead. It drops them if the statement fails.
  @Override
  public Answer copy(String sql, List<String> lines) {
    socket.send(message('Q', text(sql)));
    lines.forEach(line -> sendCopyData((line + "\n").getBytes(UTF_8)));
    socket.send(message('c'));
    return untilReady(sql + " " + lines);
  }

  /// Starts a COPY TO STDOUT or a replication stream.
  void beginCopy(String sql) {
    var _ = query(sql);
  }

  /// Waits for the next CopyData message. Returns null at the end of the COPY.
  byte @Nullable [] nextCopyData() {
    while (true) {
      ByteBuffer message = next("COPY");
      switch (message.get(0)) {
        case 'd' -> {
          byte[] data = new byte[message.limit() - HEADER_BYTES];
          message.get(HEADER_BYTES, data);
          return data;
        }
        case 'E' -> throw traced("COPY", error(message.position(HEADER_BYTES)));
        case 'Z' -> {
          return null;
        }
        default -> {}
      }
    }
  }

  /// Whether some of a message has arrived, or the connection has ended.
  boolean hasNews() {
    return unread.hasRemaining() || received.size() > 0 || broken;
  }

  void sendCopyData(byte[] data) {
    socket.send(message('d', data));
  }

  private void sendWithSync(List<Call> calls) {
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    String parsed = null;
    for (Call call : calls) {
      if (!call.sql().equals(parsed)) {
        parsed = call.sql();
        messages.writeBytes(message('P', text(""), text(parsed), NO_FORMATS));
      }
      byte[] values = values(call.parameters().toArray());
      messages.writeBytes(message('B', text(""), text(""), NO_FORMATS, values, NO_FORMATS));
      messages.writeBytes(message('D', text("P")));
      messages.writeBytes(message('E', text(""), new byte[4]));
    }
    messages.writeBytes(message('S'));
    socket.send(messages.toByteArray());
  }

  private static byte[] text(String text) {
    return (text + "\0").getBytes(UTF_8);
  }

  private static byte[] values(Object... parameters) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(ByteBuffer.allocate(2).putShort((short) parameters.length).array());
    for (Object parameter : parameters) {
      byte[] value = parameter.toString().getBytes(UTF_8);
      bytes.writeBytes(ByteBuffer.allocate(4).putInt(value.length).array());
      bytes.writeBytes(value);
    }
    return bytes.toByteArray();
  }

  private static byte[] message(char type, byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    ByteBuffer message = ByteBuffer.allocate(HEADER_BYTES + length);
    message.put((byte) type).putInt(4 + length);
    for (byte[] part : parts) {
      message.put(part);
    }
    return message.array();
  }

  @Override
  public boolean isBroken() {
    return broken;
  }

  @Override
  public void received(byte[] bytes) {
    received.writeBytes(bytes);
    news.complete(true);
  }

  @Override
  public void closed() {
    broken = true;
    news.complete(true);
  }

  @Override
  public void close() {
    broken = true;
    socket.close();
    news.complete(true);
  }

  private Answer untilReady(String sql) {
    List<Answer> answers = allUntilReady(sql);
    if (answers.size() == 1) {
      return answers.getFirst();
    }
    return new Answer(
        answers.isEmpty() ? "" : answers.getLast().tag(),
        answers.stream().flatMap(it -> it.rows().stream()).toList());
  }

  private List<Answer> allUntilReady(String sql) {
    List<Answer> answers = new ArrayList<>();
    int answered = 0;
    warnings.clear();
    List<List<@Nullable String>> rows = new ArrayList<>();
    SqlException error = null;
    while (true) {
      ByteBuffer message = next(sql);
      switch (message.get(0)) {
        case 'C' -> {
          answers.add(
              new Answer(
                  text(message.position(HEADER_BYTES)),
                  List.copyOf(rows.subList(answered, rows.size()))));
          answered = rows.size();
        }
        case 'D' -> rows.add(row(message.position(HEADER_BYTES)));
        case 'E' -> error = error(message.position(HEADER_BYTES));
        case 'N' -> noteWarning(error(message.position(HEADER_BYTES)));
        // A COPY's data follow H or W.
        case 'Z', 'H', 'W' -> {
          if (error != null) {
            throw traced(sql, error);
          }
          timeline.note(name, sql + " = " + rows, 0);
          return answers;
        }
        default -> {}
      }
      if (error != null && broken && !unread.hasRemaining()) {
        throw traced(sql, error);
      }
    }
  }

  private void noteWarning(SqlException notice) {
    if (notice.state().code().startsWith("01")) {
      warnings.add(notice.message());
    }
  }

  /// Returns the warnings of the last statement or pipeline.
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private SqlException traced(String sql, SqlException error) {
    timeline.note(name, sql + " -> " + error.state().code() + " " + error.message(), 1);
    return error;
  }

  private ByteBuffer next(String sql) {
    while (true) {
      if (unread.remaining() >= HEADER_BYTES) {
        int length = 1 + unread.getInt(unread.position() + 1);
        if (unread.remaining() >= length) {
          byte[] message = new byte[length];
          unread.get(message);
          return ByteBuffer.wrap(message);
        }
      }
      if (received.size() == 0) {
        await(sql);
      }
      byte[] more = received.toByteArray();
      received.reset();
      unread = ByteBuffer.allocate(unread.remaining() + more.length).put(unread).put(more).flip();
    }
  }

  private void await(String sql) {
    if (broken) {
      throw traced(sql, new SqlException(SqlState.CONNECTION_FAILURE, "connection lost"));
    }
    news = new CompletableFuture<>();
    try {
      if (!arrives()) {
        close();
        throw traced(sql, new SqlException(SqlState.CONNECTION_FAILURE, "no answer in time"));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SqlException(SqlState.CONNECTION_FAILURE, "interrupted");
    }
  }

  private boolean arrives() throws InterruptedException {
    if (cancelled == null) {
      return clock.await(news, PATIENCE);
    }
    for (long left = PATIENCE.dividedBy(LOOK); left > 0; left--) {
      if (clock.await(news, LOOK)) {
        return true;
      }
      cancelled.run();
    }
    return false;
  }

  private static List<@Nullable String> row(ByteBuffer body) {
    int columns = body.getShort();
    List<@Nullable String> row = new ArrayList<>();
    for (int i = 0; i < columns; i++) {
      int length = body.getInt();
      if (length < 0) {
        row.add(null);
      } else {
        byte[] value = new byte[length];
        body.get(value);
        row.add(new String(value, UTF_8));
      }
    }
    return row;
  }

  private static SqlException error(ByteBuffer body) {
    String code = "";
    String message = "";
    for (byte field = body.get(); field != 0; field = body.get()) {
      String value = text(body);
      switch (field) {
        case 'C' -> code = value;
        case 'M' -> message += value;
        case 'D' -> message += " (" + value + ")";
        default -> {}
      }
    }
    return new SqlException(new SqlState(code), message);
  }

  private static String text(ByteBuffer body) {
    int from = body.position();
    int to = from;
    while (body.get(to) != 0) {
      to++;
    }
    body.position(to + 1);
    byte[] bytes = new byte[to - from];
    body.get(from, bytes);
    return new String(bytes, UTF_8);
  }
}
