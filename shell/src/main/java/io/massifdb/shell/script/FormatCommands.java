package io.massifdb.shell.script;

import io.massifdb.shell.input.MetaArguments;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.ResultFormat;
import io.massifdb.shell.system.ShellException;
import org.jspecify.annotations.Nullable;

/// The commands that change how results look: `\x \a \t \f \C \H \T \timing \pset`.
final class FormatCommands {
  private final Context context;
  private final Output output;

  FormatCommands(Context context, Output output) {
    this.context = context;
    this.output = output;
  }

  /// False when the command is not one of these.
  boolean run(String name, MetaArguments arguments) throws ShellException {
    ResultFormat format = output.settings().format();
    switch (name) {
      case "x" -> set("expanded", arguments.nextName());
      case "a" -> set("format", format == ResultFormat.TABLE ? "unaligned" : "table");
      case "t" -> set("tuples_only", arguments.nextName());
      case "f" -> set("fieldsep", arguments.next());
      case "H", "html" -> set("format", format == ResultFormat.HTML ? "table" : "html");
      case "C" -> set("title", arguments.next());
      case "T" -> set("tableattr", arguments.next());
      case "timing" -> {
        context.timing = Variables.toggle(arguments.nextName(), context.timing);
        say(context.timing ? "Timing is on." : "Timing is off.");
      }
      case "pset" -> {
        String option = arguments.next();
        if (option == null) {
          output.message(output.settings().describe());
        } else {
          set(option, arguments.next());
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void set(String option, @Nullable String value) throws ShellException {
    say(output.settings().set(option, value));
  }

  private void say(String text) {
    if (!text.isEmpty() && !context.isQuiet()) {
      output.message(text);
    }
  }
}
