package io.massifdb.sqltests.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A client that converts nothing: each character of its strings is one byte on the wire.
final class ByteClient implements AutoCloseable {
  static final String SYNC = message('S', "");

  /// A server that is silent for so long hangs.
  private static final int READ_MILLIS_MAX = 60_000;

  private final Socket socket;
  private final DataInputStream in;
  private final Map<String, String> settings = new HashMap<>();

  /// @param values of all rows, with `\N` for NULL; also COPY data and notifications
  /// @param error the fields of the first error by their codes; empty without one
  /// @param status of ReadyForQuery; 0 when the connection has ended
  record Answer(
      List<String> names,
      List<String> values,
      List<String> notices,
      Map<Character, String> error,
      char status) {
    /// The SQLSTATE; empty without an error.
    String state() {
      return field('C');
    }

    String field(char code) {
      return error.getOrDefault(code, "");
    }
  }

  /// Connects to the loopback address and sends nothing.
  ByteClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(READ_MILLIS_MAX);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /// @param parameters names and values of further start-up parameters
  static ByteClient login(int port, String... parameters) throws IOException {
    ByteClient client = new ByteClient(port);
    Answer answer = client.exchange(startup(parameters));
    if (answer.status() != 'I') {
      client.close();
      throw new IOException("login failed: " + answer);
    }
    return client;
  }

  static String startup(String... parameters) {
    StringBuilder body = new StringBuilder(int32(3 << 16) + "user\0massif\0");
    for (String each : parameters) {
      body.append(each).append('\0');
    }
    return int32(body.length() + 5) + body + '\0';
  }

  static String utf8(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  static String int16(int value) {
    return int32(value).substring(2);
  }

  static String int32(int value) {
    return new String(ByteBuffer.allocate(4).putInt(value).array(), ISO_8859_1);
  }

  static String message(char type, String body) {
    return type + int32(body.length() + 4) + body;
  }

  /// Parse, Bind, Describe and Execute with parameters and results in one format.
  static List<String> extended(String sql, int format, String... parameters) {
    String formats = int16(1) + int16(format);
    StringBuilder values = new StringBuilder(int16(parameters.length));
    for (String each : parameters) {
      values.append(int32(each.length())).append(each);
    }
    return List.of(
        message('P', "\0" + sql + "\0" + int16(0)),
        message('B', "\0\0" + formats + values + formats),
        message('D', "P\0"),
        message('E', "\0" + int32(0)));
  }

  String setting(String name) {
    return settings.getOrDefault(name, "");
  }

  Answer query(String sql) throws IOException {
    return exchange(message('Q', sql + "\0"));
  }

  /// Sends all queries before it reads an answer, so they must fit into the socket's buffers.
  List<Answer> queries(List<String> texts) throws IOException {
    StringBuilder all = new StringBuilder();
    texts.forEach(sql -> all.append(message('Q', sql + "\0")));
    socket.getOutputStream().write(all.toString().getBytes(ISO_8859_1));
    List<Answer> answers = new ArrayList<>();
    while (answers.size() < texts.size()) {
      answers.add(read());
    }
    return answers;
  }

  /// For a statement that must succeed.
  List<String> values(String sql) throws IOException {
    Answer answer = query(sql);
    if (!answer.error().isEmpty()) {
      throw new AssertionError(sql + ": " + answer);
    }
    return answer.values();
  }

  Answer execute(String sql, int format, String... parameters) throws IOException {
    return exchange(String.join("", extended(sql, format, parameters)) + SYNC);
  }

  /// Sends the data in messages of `piece` bytes.
  Answer copy(String sql, String data, int piece) throws IOException {
    StringBuilder all = new StringBuilder(message('Q', sql + "\0"));
    for (int at = 0; at < data.length(); at += piece) {
      all.append(message('d', data.substring(at, Math.min(data.length(), at + piece))));
    }
    return exchange(all + message('c', ""));
  }

  Answer copy(String sql, String data) throws IOException {
    return copy(sql, data, 1 << 20);
  }

  Answer exchange(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    return read();
  }

  /// Sends the bytes and Terminate, and reads until the server ends the connection.
  List<Answer> sendLast(String bytes) throws IOException {
    List<Answer> answers = new ArrayList<>();
    try {
      socket.getOutputStream().write((bytes + message('X', "")).getBytes(ISO_8859_1));
      do {
        answers.add(read());
      } while (answers.getLast().status() != 0);
    } catch (SocketException _) {
      // A server that closes with bytes unread resets the connection.
    }
    return answers;
  }

  /// The next notification, or the notice that comes in its place.
  String awaitNotification() throws IOException {
    Answer answer = emptyAnswer();
    take(in.read(), ByteBuffer.wrap(in.readNBytes(in.readInt() - 4)), answer);
    return (answer.values().isEmpty() ? answer.notices() : answer.values()).getFirst();
  }

  private static Answer emptyAnswer() {
    return new Answer(
        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>(), '\0');
  }

  private Answer read() throws IOException {
    Answer answer = emptyAnswer();
    for (int type = in.read(); type >= 0; type = in.read()) {
      ByteBuffer body = ByteBuffer.wrap(in.readNBytes(in.readInt() - 4));
      if (type == 'Z') {
        return new Answer(
            answer.names(), answer.values(), answer.notices(), answer.error(), (char) body.get());
      }
      take(type, body, answer);
    }
    return answer;
  }

  private void take(int type, ByteBuffer body, Answer answer) {
    switch (type) {
      case 'T' -> {
        for (int columns = body.getShort(); columns > 0; columns--) {
          answer.names().add(string(body));
          body.position(body.position() + 18);
        }
      }
      case 'D' -> {
        for (int columns = body.getShort(); columns > 0; columns--) {
          int length = body.getInt();
          answer.values().add(length < 0 ? "\\N" : bytes(body, length));
        }
      }
      case 'd' -> answer.values().add(bytes(body, body.remaining()));
      case 'A' -> answer.values().add(string(body.position(4)) + ":" + string(body));
      case 'S' -> settings.put(string(body), string(body));
      case 'N' -> {
        Map<Character, String> fields = fields(body);
        answer.notices().add(fields.get('C') + " " + fields.get('M'));
      }
      case 'E' -> {
        if (answer.error().isEmpty()) {
          answer.error().putAll(fields(body));
        }
      }
      default -> {}
    }
  }

  private static Map<Character, String> fields(ByteBuffer body) {
    Map<Character, String> fields = new HashMap<>();
    for (byte code = body.get(); code != 0; code = body.get()) {
      fields.put((char) code, string(body));
    }
    return fields;
  }

  private static String string(ByteBuffer body) {
    StringBuilder text = new StringBuilder();
    for (byte next = body.get(); next != 0; next = body.get()) {
      text.append((char) (next & 0xff));
    }
    return text.toString();
  }

  private static String bytes(ByteBuffer body, int length) {
    byte[] bytes = new byte[length];
    body.get(bytes);
    return new String(bytes, ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
