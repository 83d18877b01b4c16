package io.massifdb.sqlfrontend.plpgsql;

import java.util.Locale;

/// What the context of an error calls a command.
final class CommandKinds {
  private CommandKinds() {}

  /// @param word with which the command begins
  static String of(Command command, String word) {
    return switch (command) {
      case Command.Block _ -> "statement block";
      case Command.Assign _ -> "assignment";
      case Command.Run run when !run.query().dynamic() -> "SQL statement";
      case Command.ReturnNext _ -> "RETURN NEXT";
      case Command.ReturnQuery _ -> "RETURN QUERY";
      case Command.Diagnostics it -> it.stacked() ? "GET STACKED DIAGNOSTICS" : "GET DIAGNOSTICS";
      case Command.Loop loop ->
          switch (loop.turns()) {
            case Command.Turns.While _ -> word.toUpperCase(Locale.ROOT);
            case Command.Turns.Integers _ -> "FOR with integer loop variable";
            case Command.Turns.Rows it ->
                it.query().dynamic() ? "FOR over EXECUTE statement" : "FOR over SELECT rows";
            case Command.Turns.CursorRows _ -> "FOR over cursor";
            case Command.Turns.Elements _ -> "FOREACH over array";
          };
      default -> word.toUpperCase(Locale.ROOT);
    };
  }
}
