package io.massifdb.shell.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.output.Screen;
import io.massifdb.shell.output.Sink;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jline.builtins.Less;
import org.jline.builtins.Source;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/// The terminal as a place to show pages and to ask questions.
public final class TerminalScreen implements Screen, Prompter, AutoCloseable {
  private static final int DEFAULT_COLUMNS = 80;
  private static final int DEFAULT_ROWS = 24;

  private final Terminal terminal;
  private final Host host;

  public TerminalScreen(Host host) throws IOException {
    Charset encoding = ProcessText.terminalEncoding();
    this.terminal =
        TerminalBuilder.builder()
            .system(true)
            .dumb(true)
            .encoding(encoding)
            .stdinEncoding(encoding)
            .stdoutEncoding(encoding)
            .build();
    this.host = host;
  }

  Terminal terminal() {
    return terminal;
  }

  public PrintWriter writer() {
    return terminal.writer();
  }

  public Sink sink() {
    return new Sink("the terminal", terminal.output(), ProcessText::terminalEncoding);
  }

  @Override
  public int columns() {
    int columns = terminal.getSize().getColumns();
    return columns > 0 ? columns : DEFAULT_COLUMNS;
  }

  @Override
  public int rows() {
    int rows = terminal.getSize().getRows();
    return rows > 0 ? rows : DEFAULT_ROWS;
  }

  /// The user's pager, else JLine's, which is there even where no program is installed.
  @Override
  public void page(String text) {
    try {
      String pager = host.variable("MASSIF_PAGER", "PSQL_PAGER", "PAGER");
      boolean shown = pager == null ? builtIn(text) : !pager.isBlank() && external(pager, text);
      if (shown) {
        return;
      }
    } catch (ShellException | IOException e) {
      writer().println("warning: the pager failed: " + e.getMessage());
    }
    writer().print(text);
    writer().flush();
  }

  private boolean external(String pager, String text) throws ShellException {
    Sink sink = Sink.open("|" + pager, host, ProcessText::terminalEncoding);
    try (sink) {
      sink.writer().print(text);
    }
    return sink.exitCode() != 126
        && sink.exitCode() != 127; // The codes of sh for what it cannot run.
  }

  private boolean builtIn(String text) throws IOException {
    if (terminal.getType().startsWith(Terminal.TYPE_DUMB) || terminal.getSize().getRows() == 0) {
      return false;
    }
    Less less =
        new Less(terminal, Path.of(""))
            .defaultPrompt("Space: next page, arrows: scroll, /: search, q: quit");
    less.chopLongLines = true;
    try {
      less.run(
          new ArrayList<>(
              List.of(
                  new Source.InputStreamSource(
                      new ByteArrayInputStream(text.getBytes(UTF_8)), true, "q quits"))));
    } catch (InterruptedException e) {
      // Ctrl-C leaves the pager.
    }
    return true;
  }

  @Override
  public @Nullable String ask(String prompt, boolean secret) {
    LineReader reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .build();
    try {
      return reader.readLine(prompt.replace("%", "%%"), secret ? Character.valueOf('\0') : null);
    } catch (UserInterruptException | EndOfFileException e) {
      return null;
    }
  }

  @Override
  public boolean isForScripts() {
    return false;
  }

  @Override
  public void close() throws IOException {
    terminal.close();
  }
}
