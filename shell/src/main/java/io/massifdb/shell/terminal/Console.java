package io.massifdb.shell.terminal;

import io.massifdb.shell.connection.Session;
import io.massifdb.shell.input.LineSource;
import io.massifdb.shell.output.Progress;
import io.massifdb.shell.script.Context;
import io.massifdb.shell.script.Interpreter;
import io.massifdb.shell.system.ControllingTerminal;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jline.reader.EndOfFileException;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.Reference;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/// The interactive shell: prompt, editing, history, completion, Ctrl-C.
public final class Console implements LineSource {
  private static final int HISTORY_SIZE = 10_000;

  private final Terminal terminal;
  private final LineReader reader;
  private final Session session;
  private final Interpreter interpreter;
  private final boolean editing;
  private final Deque<String> pending = new ArrayDeque<>();
  private final LineReader plainReader;

  /// Without `editing` there is neither history nor completion, and a tab is a tab.
  public Console(
      TerminalScreen screen,
      Session session,
      Interpreter interpreter,
      Context context,
      boolean editing)
      throws ShellException {
    this.terminal = screen.terminal();
    this.session = session;
    this.interpreter = interpreter;
    this.editing = editing;
    this.plainReader = builder().variable(LineReader.DISABLE_HISTORY, true).build();
    Objects.requireNonNull(plainReader.getKeyMaps().get(LineReader.MAIN))
        .bind(new Reference(LineReader.SELF_INSERT), "\t");
    this.reader = editing ? editor(context) : plainReader;
  }

  private LineReaderBuilder builder() {
    return LineReaderBuilder.builder()
        .terminal(terminal)
        .appName("massif")
        .parser(new DefaultParser().escapeChars(null))
        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
  }

  private LineReader editor(Context context) throws ShellException {
    History history = new PrivateHistory(interpreter::pendingText);
    SchemaNames names = new SchemaNames(session::sideConnections, interpreter::namesVersion);
    LineReaderBuilder builder =
        builder()
            .parser(
                new StatementLines(
                    interpreter::lexerCopy,
                    () -> !interpreter.isEmpty(),
                    () -> context.variables().isOn("SINGLELINE")))
            .completer(new SqlCompleter(names::get, context, interpreter::pendingText))
            .highlighter(new SqlHighlighter())
            .history(history)
            .variable(LineReader.HISTORY_SIZE, HISTORY_SIZE)
            .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_SIZE)
            .option(LineReader.Option.CASE_INSENSITIVE, true)
            .option(LineReader.Option.AUTO_GROUP, false)
            .option(LineReader.Option.COMPLETE_MATCHER_TYPO, false)
            .option(LineReader.Option.INSERT_TAB, false);
    Host host = context.host();
    Path file =
        host.path(Objects.requireNonNullElse(host.variable("MASSIF_HISTORY"), "~/.massif_history"));
    if (PrivateHistory.prepare(file)) {
      builder.variable(LineReader.HISTORY_FILE, file);
    }
    interpreter.setHistory(() -> {
      List<String> lines = new ArrayList<>();
      history.forEach(entry -> lines.add(entry.line()));
      return String.join("\n", lines);
    });
    return builder.build();
  }

  /// Reads and runs until `\q` or the end of input.
  public void run(Progress progress) {
    if (ControllingTerminal.redirectsErrors()) {
      converse();
      return;
    }
    try (var _ = BackgroundLines.install(List.of(reader, plainReader), progress)) {
      converse();
    }
  }

  private void converse() {
    // The cancel request waits for a node that may hang; the next Ctrl-C must still be heard.
    terminal.handle(
        Terminal.Signal.INT, _ -> Thread.ofPlatform().daemon().start(interpreter::interrupt));
    while (!interpreter.hasQuit()) {
      try {
        if (pending.isEmpty()) {
          read();
          interpreter.resume();
        }
        interpreter.runTyped(pending.remove(), this);
        if (interpreter.stopped() && !pending.isEmpty()) {
          pending.clear();
          terminal.writer().println("The rest of what was entered was not run.");
        }
      } catch (UserInterruptException e) {
        interpreter.clear();
      } catch (IOException e) {
        interpreter.clear();
        terminal.writer().println(e.getMessage());
      } catch (EndOfFileException e) {
        terminal.writer().println("\\q");
        break;
      }
    }
    if (session.inTransaction()) {
      terminal.writer().println("WARNING:  the open transaction is rolled back");
    }
    terminal.flush();
  }

  private void read() throws IOException {
    if (editing) {
      reader.setVariable(LineReader.SECONDARY_PROMPT_PATTERN, prompt("%M"));
    }
    add(reader.readLine(prompt(String.valueOf(interpreter.promptCharacter()))));
  }

  private void add(String text) throws IOException {
    if (ProcessText.isDamaged(text)) {
      throw new IOException(
          "error: the terminal sent bytes that are not "
              + ProcessText.terminalEncoding()
              + "; set LANG to its encoding");
    }
    pending.addAll(List.of(text.split("\n", -1)));
  }

  /// A row of COPY: no statement to complete, and nothing for the history.
  @Override
  public @Nullable String next() throws IOException {
    try {
      if (pending.isEmpty()) {
        add(plainReader.readLine(">> "));
      }
      return pending.remove();
    } catch (UserInterruptException e) {
      throw new IOException("error: COPY was cancelled", e);
    } catch (EndOfFileException e) {
      return null;
    }
  }

  private String prompt(String state) {
    return session.database().replace("%", "%%") + state + session.transactionMark() + "> ";
  }

  @Override
  public boolean isTyped() {
    return true;
  }
}
