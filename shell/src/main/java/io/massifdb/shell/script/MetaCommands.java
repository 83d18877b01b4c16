package io.massifdb.shell.script;

import io.massifdb.shell.connection.Session;
import io.massifdb.shell.copy.CopyStatement;
import io.massifdb.shell.describe.DescribeCommands;
import io.massifdb.shell.input.LineSource;
import io.massifdb.shell.input.MetaArguments;
import io.massifdb.shell.input.TextLines;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.Settings;
import io.massifdb.shell.output.Sink;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the code of a backslash command, and has those for the query buffer and for files.
final class MetaCommands {
  private static final DateTimeFormatter WATCH_TIME =
      DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss yyyy", Locale.ROOT);
  private static final long INTERRUPT_CHECK_MILLIS = 50;

  private final Interpreter interpreter;
  private final Context context;
  private final Host host;
  private final Output output;
  private final QueryRunner runner;
  private final FormatCommands formats;
  private final VariableCommands variables;
  private final ConnectionCommands connection;
  private final DescribeCommands describe;
  private final ClusterCommands cluster;
  private String currentFile = "";
  private @Nullable String restrictionKey;
  private @Nullable Supplier<String> history;

  MetaCommands(
      Interpreter interpreter,
      Session session,
      Context context,
      Output output,
      QueryRunner runner) {
    this.interpreter = interpreter;
    this.context = context;
    this.host = context.host;
    this.output = output;
    this.runner = runner;
    this.formats = new FormatCommands(context, output);
    this.variables = new VariableCommands(context, output);
    this.connection = new ConnectionCommands(interpreter, session, context, output);
    this.describe = new DescribeCommands(runner, output);
    this.cluster = new ClusterCommands(interpreter, runner, output);
  }

  void run(String name, MetaArguments arguments, LineSource source) throws ShellException {
    if (restrictionKey != null && !name.equals("unrestrict")) {
      throw new ShellException("backslash commands are restricted; only \\unrestrict is allowed");
    }
    try {
      if (!formats.run(name, arguments)
          && !variables.run(name, arguments)
          && !connection.run(name, arguments, source)
          && !describe.run(name, arguments)
          && !cluster.run(name, arguments)) {
        other(name, arguments, source);
      }
    } catch (SQLException e) {
      runner.failed(e, "", source.position());
    }
  }

  long connections() {
    return connection.connections();
  }

  void setHistory(Supplier<String> lines) {
    history = lines;
  }

  private void other(String name, MetaArguments arguments, LineSource source)
      throws ShellException {
    switch (name) {
      case "q", "quit" -> interpreter.quit();
      case "?" ->
          output.page(
              "variables".equals(arguments.nextName()) ? HelpText.VARIABLES : HelpText.COMMANDS);
      case "h", "help" -> output.page(StatementHelp.about(arguments.rest()));
      case "g", "gx" -> interpreter.execute(printing(name.equals("gx"), arguments), source);
      case "gset" ->
          interpreter.execute(
              new Delivery.IntoVariables(Objects.requireNonNullElse(arguments.nextName(), "")),
              source);
      case "gexec" -> interpreter.execute(new Delivery.Execute(), source);
      case "watch" -> watch(Objects.requireNonNullElse(arguments.nextName(), "2"), source);
      case "p", "print" ->
          output.message(
              interpreter.currentQuery().isEmpty()
                  ? "Query buffer is empty."
                  : interpreter.currentQuery());
      case "r", "reset" -> {
        interpreter.clear();
        if (!context.isQuiet()) {
          output.message("Query buffer reset (cleared).");
        }
      }
      case "e", "edit" -> edit(arguments.nextName());
      case "w", "write" ->
          write(
              arguments.nextStartsWith("|") ? arguments.rest() : arguments.require(name),
              interpreter.currentQuery());
      case "s" -> showHistory(arguments.nextName());
      case "i", "include" -> include(arguments.require(name));
      case "ir", "include_relative" -> includeRelative(arguments.require(name));
      case "o", "out" -> {
        String target = arguments.nextTarget();
        output.redirect(target == null ? null : Sink.open(target, host, context::charset));
      }
      case "!" -> shell(arguments.rest());
      case "cd" -> host.changeDirectory(Objects.requireNonNullElse(arguments.nextName(), "~"));
      case "errverbose" -> runner.showLastErrorVerbosely();
      case "copy" -> {
        String text = arguments.rest();
        runner.copy(CopyStatement.ofCommand(text), "\\copy " + text, null, source);
      }
      case "restrict" -> restrictionKey = arguments.require(name); // pg_dump guards its output so.
      case "unrestrict" -> {
        if (!arguments.require(name).equals(restrictionKey)) {
          throw new ShellException("\\unrestrict: wrong key, or not restricted");
        }
        restrictionKey = null;
      }
      case "" -> throw new ShellException("missing command after \\; try \\? for help");
      default -> throw new ShellException("invalid command \\" + name + "; try \\? for help");
    }
  }

  /// `\g [(option=value ...)] [file | |program]`.
  private Delivery printing(boolean expanded, MetaArguments arguments) throws ShellException {
    Settings form = output.settings().copy();
    if (expanded) {
      form.set("expanded", "on");
    }
    boolean more = arguments.nextStartsWith("(");
    while (more) {
      String word = arguments.next();
      if (word == null) {
        throw new ShellException("\\g: missing right parenthesis");
      }
      more = !word.endsWith(")");
      String assignment = word.replaceAll("^\\(|\\)$", "");
      if (!assignment.isEmpty()) {
        form.assign(assignment);
      }
    }
    return new Delivery.Print(arguments.nextTarget(), form);
  }

  private void watch(String seconds, LineSource source) throws ShellException {
    if (!seconds.matches("\\d*\\.?\\d+")) {
      throw new ShellException("\\watch: not a number of seconds: " + seconds);
    }
    String sql = interpreter.currentQuery();
    interpreter.clear();
    if (sql.isEmpty()) {
      throw new ShellException("\\watch cannot be used with an empty query");
    }
    Settings form = output.settings().copy();
    form.set("pager", "off");
    while (!interpreter.stopped()) {
      String title = LocalDateTime.now(ZoneId.systemDefault()).format(WATCH_TIME);
      output.message(title + " (every " + seconds + "s)");
      output.message("");
      if (!runner.run(sql, new Delivery.Print(null, form), source)) {
        return;
      }
      pause((long) (Double.parseDouble(seconds) * 1_000));
    }
  }

  private void pause(long millis) throws ShellException {
    try {
      for (long left = millis; left > 0 && !interpreter.stopped(); left -= INTERRUPT_CHECK_MILLIS) {
        Thread.sleep(Math.min(left, INTERRUPT_CHECK_MILLIS));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ShellException("interrupted");
    }
  }

  private void edit(@Nullable String file) throws ShellException {
    if (file != null) {
      runEditor(file);
      return;
    }
    try {
      Path temporary = Files.createTempFile("massif-", ".sql");
      try {
        write(temporary.toString(), interpreter.currentQuery());
        runEditor(temporary.toString());
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw ShellException.of("the temporary file", e);
    }
  }

  /// As in psql, a statement that ends in a semicolon is run, if the file was saved.
  private void runEditor(String file) throws ShellException {
    String editor =
        Objects.requireNonNullElse(host.variable("PSQL_EDITOR", "EDITOR", "VISUAL"), "vi");
    try {
      Path path = host.path(file);
      Object before = Files.exists(path) ? Files.getLastModifiedTime(path) : "";
      int exitCode = host.run(editor + " " + Host.quoted(file));
      if (exitCode != 0) {
        throw new ShellException("the editor " + editor + " ended with exit code " + exitCode);
      }
      if (Files.exists(path) && !Files.getLastModifiedTime(path).equals(before)) {
        TextLines lines =
            new TextLines(
                new ByteArrayInputStream(Files.readAllBytes(path)), file, context::encoding);
        StringBuilder text = new StringBuilder();
        for (String line = lines.next(); line != null; line = lines.next()) {
          text.append(line).append(lines.lineEnd());
        }
        output.message(text.toString().strip());
        interpreter.replaceQuery(text.toString());
      }
    } catch (IOException e) {
      throw ShellException.of(file, e);
    }
  }

  private void write(String target, String text) throws ShellException {
    try (Sink sink = Sink.open(target, host, context::charset)) {
      sink.writer().println(text);
    }
  }

  private void showHistory(@Nullable String file) throws ShellException {
    if (history == null) {
      throw new ShellException("\\s: there is a history only at a terminal");
    }
    if (file == null) {
      output.page(history.get());
    } else {
      write(file, history.get());
    }
  }

  void include(String file) throws ShellException {
    if (file.equals("-")) {
      interpreter.runAll(context.standardInput());
      return;
    }
    String before = currentFile;
    try (InputStream in = host.read(file)) {
      currentFile = file;
      interpreter.runAll(new TextLines(in, file, context::encoding));
    } catch (IOException e) {
      throw ShellException.of(file, e);
    } finally {
      currentFile = before;
    }
  }

  private void includeRelative(String name) throws ShellException {
    boolean absolute = new File(name).isAbsolute() || name.startsWith("~/");
    include(absolute ? name : currentFile.substring(0, currentFile.lastIndexOf('/') + 1) + name);
  }

  private void shell(String command) throws ShellException {
    String what =
        command.isEmpty() ? Objects.requireNonNullElse(host.variable("SHELL"), "sh") : command;
    context.variables.put("SHELL_EXIT_CODE", Integer.toString(host.run(what)));
  }
}
