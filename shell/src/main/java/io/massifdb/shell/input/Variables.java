package io.massifdb.shell.input;

import io.massifdb.shell.system.ShellException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The variables of `\set`. Those that steer psql either do the same here or are refused. Confined
/// to the shell's thread.
public final class Variables {
  public static final String ON_ERROR_STOP = "ON_ERROR_STOP";
  public static final String QUIET = "QUIET";

  private static final Pattern NAME = Pattern.compile("[\\p{L}\\d_]+");
  private static final Set<String> SWITCHES =
      Set.of(
          ON_ERROR_STOP,
          QUIET,
          "AUTOCOMMIT",
          "SINGLELINE",
          "SINGLESTEP",
          "ECHO_HIDDEN",
          "PROGRESS");
  private static final Map<String, List<String>> CHOICES =
      Map.of(
          "ECHO", List.of("none", "errors", "queries", "all"),
          "VERBOSITY", List.of("default", "verbose", "terse", "sqlstate"));
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "COMP_KEYWORD_CASE",
          "FETCH_COUNT",
          "HIDE_TABLEAM",
          "HIDE_TOAST_COMPRESSION",
          "HISTCONTROL",
          "HISTFILE",
          "HISTSIZE",
          "IGNOREEOF",
          "PROMPT1",
          "PROMPT2",
          "PROMPT3",
          "SHOW_ALL_RESULTS",
          "SHOW_CONTEXT");

  private final Map<String, String> values =
      new TreeMap<>(Map.of("AUTOCOMMIT", "on", "PROGRESS", "on"));

  /// The names of the variables that steer the shell.
  public static List<String> steering() {
    return Stream.of(SWITCHES, CHOICES.keySet(), Set.of("ON_ERROR_ROLLBACK"))
        .flatMap(Set::stream)
        .toList();
  }

  public @Nullable String get(String name) {
    return values.get(name);
  }

  public Map<String, String> all() {
    return Collections.unmodifiableMap(values);
  }

  /// For what the shell itself tells, such as ROW_COUNT.
  public void put(String name, String value) {
    values.put(name, value);
  }

  /// For what the user sets; null unsets.
  public void set(String name, @Nullable String value) throws ShellException {
    if (!NAME.matcher(name).matches()) {
      throw new ShellException("invalid variable name: \"" + name + "\"");
    }
    if (value == null) {
      values.remove(name);
      return;
    }
    if (UNSUPPORTED.contains(name)) {
      throw new ShellException("the variable " + name + " of psql is not supported");
    }
    String lower = value.toLowerCase(Locale.ROOT);
    List<String> choices = CHOICES.get(name);
    if (choices != null && !choices.contains(lower)) {
      throw new ShellException(
          "unrecognized value \""
              + value
              + "\" for "
              + name
              + "; expected "
              + String.join(", ", choices));
    }
    if (name.equals("ON_ERROR_ROLLBACK") && lower.equals("interactive")) {
      values.put(name, lower);
    } else if (SWITCHES.contains(name) || name.equals("ON_ERROR_ROLLBACK")) {
      values.put(name, value.isEmpty() || truth(value) ? "on" : "off");
    } else {
      values.put(name, choices == null ? value : lower);
    }
  }

  public boolean isOn(String name) {
    return is(name, "on");
  }

  public boolean is(String name, String value) {
    return value.equals(values.get(name));
  }

  /// How the shell reads truth: any beginning of true, yes, false or no; on, off, 1, 0.
  public static boolean truth(String text) throws ShellException {
    String value = text.toLowerCase(Locale.ROOT);
    if (!value.isEmpty()) {
      if ("true".startsWith(value) || "yes".startsWith(value) || value.matches("on|1")) {
        return true;
      }
      if ("false".startsWith(value) || "no".startsWith(value) || value.matches("off?|0")) {
        return false;
      }
    }
    throw new ShellException("unrecognized value \"" + text + "\": Boolean expected");
  }

  /// The argument of a switch: toggles when there is none.
  public static boolean toggle(@Nullable String argument, boolean current) throws ShellException {
    return argument == null ? !current : truth(argument);
  }
}
