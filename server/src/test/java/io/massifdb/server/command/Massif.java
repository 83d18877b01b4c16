package io.massifdb.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.Main;
import io.massifdb.server.configuration.NodeConfiguration;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/// One command line, run in this process. In its words, `@` stands for a test's folder.
final class Massif {
  static final String FREE_PORTS = " --sql 0 --rpc 0 --http 0";

  final StringWriter out = new StringWriter();
  final StringWriter err = new StringWriter();
  private final CommandLine commands;
  private final String[] words;

  Massif(Path folder, String line) {
    this(folder, Map.of(), line);
  }

  Massif(Path folder, Map<String, String> environment, String line) {
    this.words =
        Stream.of(line.split(" +"))
            .map(word -> word.replace("@", folder + "/"))
            .toArray(String[]::new);
    this.commands =
        Main.commandLine(environment, words)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true));
  }

  Massif writingTo(PrintWriter output) {
    commands.setOut(output);
    return this;
  }

  /// Returns the standard output.
  String succeeds() {
    assertThat(commands.execute(words)).as("%s", err).isZero();
    return out.toString();
  }

  /// Returns the standard error.
  String fails(int status) {
    assertThat(commands.execute(words)).as("%s%s", out, err).isEqualTo(status);
    return err.toString();
  }

  /// What `start` would run with.
  NodeConfiguration configuration() {
    return startCommand().configuration();
  }

  /// As `start`, but returns when it would wait.
  StartedNode start() {
    StartCommand command = startCommand();
    StartedNode node = command.start();
    command.initialiseIfAlone(node.process());
    return node;
  }

  private StartCommand startCommand() {
    return (StartCommand) commands.parseArgs(words).subcommand().commandSpec().userObject();
  }
}
