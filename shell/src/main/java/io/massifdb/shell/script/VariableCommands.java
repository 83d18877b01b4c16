package io.massifdb.shell.script;

import io.massifdb.shell.input.MetaArguments;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for variables and the environment, and those that print or ask for their values.
final class VariableCommands {
  private final Context context;
  private final Variables variables;
  private final Output output;

  VariableCommands(Context context, Output output) {
    this.context = context;
    this.variables = context.variables;
    this.output = output;
  }

  /// False when the command is not one of these.
  boolean run(String name, MetaArguments arguments) throws ShellException {
    switch (name) {
      case "set" -> set(arguments);
      case "unset" -> variables.set(arguments.require(name), null);
      case "echo", "qecho", "warn" -> echo(name, arguments.all());
      case "prompt" -> prompt(arguments.require(name), arguments.next());
      case "setenv" -> context.host.setVariable(arguments.require(name), arguments.next());
      case "getenv" -> {
        String variable = arguments.require(name);
        String value = context.host.variable(arguments.require(name));
        if (value != null) {
          variables.set(variable, value);
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void set(MetaArguments arguments) throws ShellException {
    String name = arguments.next();
    if (name == null) {
      variables.all().forEach((key, value) -> output.message(key + " = '" + value + "'"));
    } else {
      variables.set(name, String.join("", arguments.all()));
    }
  }

  private void echo(String command, List<String> words) {
    boolean newline = words.isEmpty() || !words.getFirst().equals("-n");
    String text = String.join(" ", newline ? words : words.subList(1, words.size()));
    if (command.equals("warn")) {
      output.error(text);
    } else {
      PrintWriter writer =
          (command.equals("qecho") ? output.results() : output.standardOutput()).writer();
      writer.print(newline ? text + System.lineSeparator() : text);
      writer.flush();
    }
  }

  private void prompt(String first, @Nullable String second) throws ShellException {
    String answer = context.prompter.ask(second == null ? "" : first, false);
    try {
      answer =
          answer == null && context.prompter.isForScripts()
              ? context.standardInput().next()
              : answer;
    } catch (IOException e) {
      throw new ShellException(String.valueOf(e.getMessage()), true);
    }
    if (answer == null) {
      throw new ShellException("\\prompt: got no answer");
    }
    variables.set(second == null ? first : second, answer);
  }
}
