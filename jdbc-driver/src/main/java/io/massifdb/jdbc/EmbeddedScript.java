package io.massifdb.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.Parser;
import org.postgresql.core.TransactionState;

/// An SQL script that fills an embedded database, from a file or from the class path.
record EmbeddedScript(String location, String text) {
  private static final String CLASS_PATH = "classpath:";
  private static final String FILE = "file:";
  private static final String UNREADABLE = "58P01";

  /// Reads the scripts of a list with commas between its locations.
  static List<EmbeddedScript> readAll(String locations) throws SQLException {
    List<EmbeddedScript> scripts = new ArrayList<>();
    for (String location : locations.split(",", -1)) {
      if (!location.isBlank()) {
        scripts.add(read(location.strip()));
      }
    }
    return scripts;
  }

  static EmbeddedScript read(String location) throws SQLException {
    String problem;
    try {
      return new EmbeddedScript(location, decode(bytes(location)));
    } catch (NoSuchFileException e) {
      problem = "there is no " + e.getFile();
    } catch (AccessDeniedException e) {
      problem = "permission denied";
    } catch (IOException | InvalidPathException e) {
      problem = String.valueOf(e.getMessage());
    }
    throw new SQLException("cannot read the script " + location + ": " + problem, UNREADABLE);
  }

  private static byte[] bytes(String location) throws IOException {
    if (!location.startsWith(CLASS_PATH)) {
      String path = location.startsWith(FILE) ? location.substring(FILE.length()) : location;
      return Files.readAllBytes(Path.of(path).toAbsolutePath());
    }
    String name = location.substring(CLASS_PATH.length()).replaceFirst("^/", "");
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    InputStream found = loader == null ? null : loader.getResourceAsStream(name);
    try (InputStream in =
        found == null ? EmbeddedScript.class.getResourceAsStream("/" + name) : found) {
      if (in == null) {
        throw new NoSuchFileException(name + " on the class path");
      }
      return in.readAllBytes();
    }
  }

  private static String decode(byte[] bytes) throws IOException {
    CharBuffer decoded = CharBuffer.allocate(bytes.length);
    boolean invalid = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true).isError();
    String text = decoded.flip().toString();
    // Zero bytes are valid UTF-8, but no SQL has them.
    int zero = text.indexOf(0);
    if (invalid || zero >= 0) {
      long line = ((zero < 0 ? text : text.substring(0, zero)) + " ").lines().count();
      throw new IOException("line " + line + " is not valid UTF-8; save the file as UTF-8");
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /// Runs one statement after the other, as psql does, up to the first error.
  void run(Connection connection) throws SQLException {
    char[] chars = text.toCharArray();
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      for (int start = skipBlank(chars, 0); start < chars.length; ) {
        int end = endOfStatement(chars, start);
        try {
          statement.execute(text.substring(start, end));
        } catch (SQLException e) {
          long line = text.substring(0, start + 1).lines().count();
          throw new SQLException(
              location + ", line " + line + ": " + e.getMessage(), e.getSQLState(), e);
        }
        start = skipBlank(chars, end + 1);
      }
    }
    if (connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE) {
      throw new SQLException(location + " ends inside a transaction: add COMMIT", "25001");
    }
  }

  private static int skipBlank(char[] chars, int from) {
    int at = from;
    while (at < chars.length) {
      int last = endOfComment(chars, at);
      if (last == at && !Character.isWhitespace(chars[at])) {
        break;
      }
      if (last >= chars.length) {
        return at; // The server reports the comment that does not end.
      }
      at = last + 1;
    }
    return at;
  }

  /// The position of the semicolon, or the end of the text.
  private static int endOfStatement(char[] chars, int start) {
    for (int at = start; at < chars.length; at++) {
      switch (chars[at]) {
        case ';' -> {
          return at;
        }
        case '\'' -> at = Parser.parseSingleQuotes(chars, at, true);
        case '"' -> at = Parser.parseDoubleQuotes(chars, at);
        case '$' -> at = Parser.parseDollarQuotes(chars, at);
        default -> at = endOfComment(chars, at);
      }
    }
    return chars.length;
  }

  /// The last position of the comment that begins here; `at` if none does.
  private static int endOfComment(char[] chars, int at) {
    return switch (chars[at]) {
      case '-' -> Parser.parseLineComment(chars, at);
      case '/' -> Parser.parseBlockComment(chars, at);
      default -> at;
    };
  }
}
