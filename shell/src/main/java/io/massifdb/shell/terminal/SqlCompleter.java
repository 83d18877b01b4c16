package io.massifdb.shell.terminal;

import io.massifdb.shell.input.Variables;
import io.massifdb.shell.output.ResultFormat;
import io.massifdb.shell.output.Settings;
import io.massifdb.shell.script.Context;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/// Completes backslash commands and their arguments, and hands SQL to [StatementCompletion].
final class SqlCompleter implements Completer {
  private static final Pattern COMMAND =
      Pattern.compile("(?s)(?:.*\\s)?\\\\(\\w+)\\+?[ \\t]+([^\\n]*)");

  private final Supplier<SchemaNames.Names> names;
  private final Context context;
  private final Supplier<String> pending;

  /// `pending` is the part of the statement that was entered before.
  SqlCompleter(Supplier<SchemaNames.Names> names, Context context, Supplier<String> pending) {
    this.names = names;
    this.context = context;
    this.pending = pending;
  }

  @Override
  public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
    String word = line.word();
    String before = line.line().substring(0, line.cursor() - word.length());
    for (String text :
        choices(pending.get() + before, word, line.line().substring(line.cursor()))) {
      // After a schema or a folder more follows at once.
      candidates.add(
          new Candidate(
              text, text, null, null, null, null, !text.endsWith(".") && !text.endsWith("/")));
    }
  }

  /// Returns the completions of `word`.
  Set<String> choices(String before, String word, String after) {
    Matcher command = COMMAND.matcher(before);
    Collection<String> all;
    if (word.startsWith("\\")) {
      all = Keywords.COMMANDS;
    } else if (before.matches("(?s)(.*[^:])?:'?")) {
      all = context.variables().all().keySet();
    } else if (command.matches() && !command.group(1).equals("plan")) {
      all = arguments(command.group(1), command.group(2), word);
    } else {
      all =
          new StatementCompletion(
                  names.get(), command.matches() ? command.group(2) : before, word, after)
              .choices();
    }
    String prefix = word.toLowerCase(Locale.ROOT);
    Set<String> matching = new TreeSet<>();
    for (String choice : all) {
      String lower = choice.toLowerCase(Locale.ROOT);
      if (lower.startsWith(prefix) || lower.startsWith("\"" + prefix)) {
        matching.add(choice);
      }
    }
    return matching;
  }

  private Collection<String> arguments(String command, String earlier, String word) {
    if (command.matches("i|ir|include|o|out|e|edit|w|g|gx|s|cd")
        || (command.equals("copy") && earlier.matches("(?i).*\\b(from|to)\\s+\\S*"))) {
      return files(earlier.replaceFirst("^.*[\\s']", ""), word);
    }
    if (command.equals("pset") && earlier.strip().equals("format")) {
      return List.of(ResultFormat.allowed().split(", "));
    }
    if (earlier.contains(" ")) {
      return command.equals("copy")
          ? List.of("from", "to", "csv", "header", "delimiter", "encoding")
          : List.of();
    }
    return switch (command) {
      case "c", "connect", "l" -> names.get().of(SchemaNames.Kind.DATABASE);
      case "du", "dg", "password" -> names.get().of(SchemaNames.Kind.ROLE);
      case "dn" -> names.get().of(SchemaNames.Kind.SCHEMA);
      case "df", "sf" -> names.get().of(SchemaNames.Kind.FUNCTION);
      case "set", "unset" ->
          Stream.concat(context.variables().all().keySet().stream(), Variables.steering().stream())
              .toList();
      case "pset" -> Settings.names();
      case "x" -> List.of("on", "off", "auto");
      case "t", "timing" -> List.of("on", "off");
      case "d", "dp", "z" -> relations("rpvmSi", earlier, word);
      case "dt", "copy", "ranges" -> relations("rp", earlier, word);
      case "dv", "sv" -> relations("v", earlier, word);
      case "dm" -> relations("m", earlier, word);
      case "di" -> relations("i", earlier, word);
      case "ds" -> relations("S", earlier, word);
      default -> List.of();
    };
  }

  private List<String> relations(String kinds, String earlier, String word) {
    return new StatementCompletion(names.get(), earlier, word, "").relations(kinds);
  }

  /// `typed` is the part of the path before the word, which may end within a file's name.
  private List<String> files(String typed, String word) {
    String folder = typed.substring(0, typed.lastIndexOf('/') + 1);
    String begun = typed.substring(folder.length());
    try (Stream<Path> entries = Files.list(context.host().path(folder.isEmpty() ? "." : folder))) {
      return entries
          .map(entry -> entry.getFileName() + (Files.isDirectory(entry) ? "/" : ""))
          .filter(name -> name.startsWith(begun + word))
          .map(name -> name.substring(begun.length()))
          .toList();
    } catch (IOException | ShellException e) {
      return List.of();
    }
  }
}
