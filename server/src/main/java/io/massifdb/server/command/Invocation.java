package io.massifdb.server.command;

import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/// The top command, which holds the environment that its subcommands read.
public interface Invocation {
  Map<String, String> environment();

  static Map<String, String> environmentOf(CommandSpec command) {
    return command.root().userObject() instanceof Invocation top
        ? top.environment()
        : System.getenv();
  }
}
