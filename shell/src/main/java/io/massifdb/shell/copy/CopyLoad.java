package io.massifdb.shell.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.connection.Session;
import io.massifdb.shell.input.LineSource;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.input.TextLines;
import io.massifdb.shell.output.ErrorText;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.ResultTable;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.copy.CopyIn;
import org.postgresql.util.ServerErrorMessage;

/// One COPY FROM: streams the data to the server, and loads all of it or nothing.
public final class CopyLoad {
  private static final int CHUNK = 1 << 16;

  private static final Pattern CONTEXT_LINE = Pattern.compile("COPY .*?, line (\\d+)");

  private final CopyStatement copy;
  private final Session session;
  private final Host host;
  private final Output output;
  private final TextEncoding encoding;
  private @Nullable LineSource data;
  private @Nullable FirstLines firstLines;
  private @Nullable Process program;
  private @Nullable ShellException refusal;
  private long linesBefore;
  private boolean dataEnded;
  private long fileBytes;
  private long firstEmptyRow;
  private final AtomicLong linesSent = new AtomicLong();

  public CopyLoad(
      CopyStatement copy, Session session, Host host, Output output, TextEncoding encoding) {
    this.copy = copy;
    this.session = session;
    this.host = host;
    this.output = output;
    this.encoding = encoding;
  }

  /// Returns the number of rows. `inline` is read unless a file or a program is named.
  public long run(LineSource inline) throws SQLException, ShellException {
    if (isInline()) {
      try {
        return load(inline);
      } finally {
        skipData(inline);
      }
    }
    try (InputStream in = open()) {
      TextEncoding ofFile = encoding.statedBy(TextEncoding.COPY_OPTION);
      return load(new TextLines(in, copy.name(), () -> ofFile));
    } catch (IOException e) {
      throw ShellException.of(copy.name(), e);
    } finally {
      if (program != null) {
        program.destroy();
      }
    }
  }

  private boolean isInline() {
    return copy.place() == CopyStatement.Place.INLINE
        || copy.place() == CopyStatement.Place.PROCESS;
  }

  private static boolean endsData(String line) {
    return line.startsWith("\\.") && line.substring(2).isBlank();
  }

  private InputStream open() throws ShellException {
    if (copy.place() == CopyStatement.Place.PROGRAM) {
      program = Host.start(host.program(copy.name()).redirectOutput(ProcessBuilder.Redirect.PIPE));
      return program.getInputStream();
    }
    try {
      fileBytes = Files.size(host.path(copy.name()));
    } catch (IOException e) {
      throw ShellException.of(copy.name(), e);
    }
    return host.read(copy.name());
  }

  /// The rows of a COPY that failed must not be run as statements.
  private void skipData(LineSource lines) {
    while (!dataEnded && !lines.isTyped()) {
      long before = lines.line();
      try {
        String line = lines.next();
        dataEnded = line == null || endsData(line);
      } catch (IOException e) {
        dataEnded = lines.line() == before; // The next reader meets the same error.
      }
    }
  }

  private long load(LineSource lines) throws SQLException, ShellException {
    data = lines;
    linesBefore = lines.line();
    SqlToken option = copy.option("ENCODING");
    TextEncoding named =
        option == null ? null : TextEncoding.of(option.value(), TextEncoding.COPY_OPTION);
    Runnable restore =
        lines instanceof TextLines text && named != null ? text.asCopyData(named) : () -> {};
    try {
      // Rows in a script are as their author, often pg_dump, meant them.
      boolean isFile = !isInline() || linesBefore == 0;
      if (isFile && !lines.isTyped() && !copy.hasFormat("binary") && !session.transactionFailed()) {
        firstLines = new FirstLines(copy, columns());
      }
      long rows = session.call(copy.sql(), link -> send(link.copyIn(copy.sql()), lines));
      if (refusal != null) {
        throw refusal;
      }
      if (firstLines != null && !firstLines.warning().isEmpty()) {
        output.error(lines.position(1) + "WARNING:  " + firstLines.warning());
      }
      if (firstEmptyRow > 0) {
        output.error(
            lines.position(firstEmptyRow)
                + "WARNING:  this line has only delimiters; it and any like it were loaded as rows"
                + " without values");
      }
      return rows;
    } finally {
      restore.run();
    }
  }

  /// Empty when the table is not found; the COPY itself says so.
  private List<String> columns() throws SQLException {
    List<SqlToken> tokens = SqlToken.all(copy.subject());
    List<SqlToken> table = tokens.stream().takeWhile(token -> !token.is("(")).toList();
    if (table.size() < tokens.size()) {
      return tokens.stream()
          .skip(table.size())
          .filter(SqlToken::isName)
          .map(SqlToken::value)
          .toList();
    }
    String name = table.stream().map(SqlToken::text).collect(Collectors.joining());
    ResultTable found =
        session.query(
            "SELECT attname FROM pg_catalog.pg_attribute WHERE attrelid = pg_catalog.to_regclass("
                + SqlToken.literal(name)
                + ") AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum");
    return found.rows().stream().map(row -> String.valueOf(row.getFirst())).toList();
  }

  private long send(CopyIn server, LineSource lines) throws SQLException {
    try {
      if (copy.hasFormat("binary") && lines instanceof TextLines text) {
        sendBytes(server, text.rest());
      } else {
        sendLines(server, lines);
      }
      int exitCode = program == null ? 0 : Host.waitFor(program);
      if (exitCode != 0) {
        throw new IOException(
            copy.name() + ": error: the program ended with exit code " + exitCode);
      }
      return server.endCopy();
    } catch (IOException e) {
      refusal = new ShellException(e.getMessage() + "; no rows were loaded", true);
      server.cancelCopy();
      return 0;
    }
  }

  private void sendBytes(CopyIn server, InputStream in) throws IOException, SQLException {
    byte[] chunk = new byte[CHUNK];
    for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
      requireNotCancelled();
      server.writeToCopy(chunk, 0, count);
    }
  }

  private void sendLines(CopyIn server, LineSource lines) throws IOException, SQLException {
    if (lines.isTyped()) {
      output.message("Enter the rows, then a line with \\. alone.");
    }
    StringBuilder chunk = new StringBuilder();
    // Empty lines at the end of a file are no rows, unless the table has a single column.
    boolean trimsEnd = firstLines != null && firstLines.hasSeveralColumns();
    StringBuilder emptyLines = new StringBuilder();
    for (String line = lines.next();
        line != null && !(isInline() && endsData(line));
        line = lines.next()) {
      long number = linesSent.incrementAndGet();
      String problem =
          firstLines != null && number <= FirstLines.COUNT
              ? firstLines.problem(line, number)
              : null;
      if (problem != null) {
        throw new IOException(lines.position() + "error: " + problem);
      }
      if (trimsEnd && line.isEmpty()) {
        emptyLines.append(lines.lineEnd());
        continue;
      }
      if (firstEmptyRow == 0 && firstLines != null && firstLines.isOnlyDelimiters(line)) {
        firstEmptyRow = lines.line();
      }
      chunk.append(emptyLines).append(line).append(lines.lineEnd());
      emptyLines.setLength(0);
      if (chunk.length() >= CHUNK) {
        flush(server, chunk);
      }
    }
    dataEnded = true;
    flush(server, chunk);
  }

  private void flush(CopyIn server, StringBuilder chunk) throws IOException, SQLException {
    requireNotCancelled();
    byte[] bytes = chunk.toString().getBytes(UTF_8);
    server.writeToCopy(bytes, 0, bytes.length);
    chunk.setLength(0);
  }

  private void requireNotCancelled() throws IOException {
    if (session.isCancelled()) {
      throw new IOException("error: COPY was cancelled");
    }
  }

  /// For the status line; may be asked from another thread.
  public String progress() {
    String sent = String.format(Locale.ROOT, "%,d lines sent", linesSent.get());
    return fileBytes > 0 && data instanceof TextLines text
        ? sent + ", " + text.bytesRead() * 100 / fileBytes + "% of the file"
        : sent;
  }

  /// The place in the data that the server's error names, to be put before it.
  public String position(SQLException error, LineSource command) {
    ServerErrorMessage server = ErrorText.serverMessage(error);
    Matcher context = CONTEXT_LINE.matcher(server == null ? "" : String.valueOf(server.getWhere()));
    if (data == null || !context.find()) {
      return command.position();
    }
    return (isInline() ? "" : command.position())
        + data.position(linesBefore + Long.parseLong(context.group(1)));
  }

  /// Returns the cause of the server's error that the first line suggests, or an empty string.
  public String hint(SQLException error) {
    return firstLines != null && String.valueOf(error.getSQLState()).startsWith("22")
        ? firstLines.hint()
        : "";
  }
}
