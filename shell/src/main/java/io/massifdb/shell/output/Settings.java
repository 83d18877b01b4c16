package io.massifdb.shell.output;

import io.massifdb.shell.input.Variables;
import io.massifdb.shell.system.ShellException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// How results look: the options of `\pset`. Confined to the shell's thread.
public final class Settings {
  private static final List<String> NAMES =
      List.of(
          "border",
          "csv_fieldsep",
          "expanded",
          "fieldsep",
          "footer",
          "format",
          "null",
          "pager",
          "pager_min_lines",
          "recordsep",
          "tableattr",
          "title",
          "tuples_only");

  /// Whether rows are shown one field a line.
  enum Expanded {
    OFF,
    ON,
    AUTO
  }

  ResultFormat format = ResultFormat.TABLE;
  Expanded expanded = Expanded.OFF;
  boolean tuplesOnly;
  boolean footer = true;
  String nullText = "";
  int border = 1;
  String fieldSeparator = "|";
  String recordSeparator = "\n";
  String csvSeparator = ",";
  String title = "";
  String tableAttributes = "";
  String pager = "on";
  int pagerMinLines;

  public Settings copy() {
    Settings copy = new Settings();
    copy.format = format;
    copy.expanded = expanded;
    copy.tuplesOnly = tuplesOnly;
    copy.footer = footer;
    copy.nullText = nullText;
    copy.border = border;
    copy.fieldSeparator = fieldSeparator;
    copy.recordSeparator = recordSeparator;
    copy.csvSeparator = csvSeparator;
    copy.title = title;
    copy.tableAttributes = tableAttributes;
    copy.pager = pager;
    copy.pagerMinLines = pagerMinLines;
    return copy;
  }

  public ResultFormat format() {
    return format;
  }

  public boolean tuplesOnly() {
    return tuplesOnly;
  }

  public static List<String> names() {
    return NAMES;
  }

  /// Each option with its value, one a line.
  public String describe() {
    List<Object> values =
        List.of(
            border,
            quoted(csvSeparator),
            expanded.name().toLowerCase(Locale.ROOT),
            quoted(fieldSeparator),
            onOff(footer),
            format,
            quoted(nullText),
            pager,
            pagerMinLines,
            quoted(recordSeparator),
            quoted(tableAttributes),
            quoted(title),
            onOff(tuplesOnly));
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < NAMES.size(); i++) {
      lines.add(DisplayWidth.padRight(NAMES.get(i), 16) + values.get(i));
    }
    return String.join("\n", lines);
  }

  private static String quoted(String text) {
    return "'" + text.replace("\n", "\\n").replace("\0", "\\000") + "'";
  }

  /// Sets one option from `name=value`, or toggles it when given as `name`.
  public void assign(String assignment) throws ShellException {
    String[] halves = assignment.split("=", 2);
    set(halves[0], halves.length > 1 ? halves[1] : null);
  }

  /// Sets one option. Without a value, switches toggle and others stay.
  ///
  /// @return the confirmation for the user, empty where psql has none
  public String set(String option, @Nullable String value) throws ShellException {
    return switch (option) {
      case "format" -> {
        format = value == null ? format : ResultFormat.of(value);
        yield "Output format is " + format + ".";
      }
      case "expanded", "x", "vertical" -> expanded(value);
      case "null" -> {
        nullText = value == null ? nullText : value;
        yield "Null display is \"" + nullText + "\".";
      }
      case "border" -> {
        border = value == null ? border : Math.min(2, number(option, value));
        yield "Border style is " + border + ".";
      }
      case "tuples_only", "t" -> {
        tuplesOnly = Variables.toggle(value, tuplesOnly);
        yield value == null ? "Tuples only is " + onOff(tuplesOnly) + "." : "";
      }
      case "footer" -> {
        footer = Variables.toggle(value, footer);
        yield value == null ? "Default footer is " + onOff(footer) + "." : "";
      }
      case "fieldsep" -> {
        fieldSeparator = value == null ? fieldSeparator : value;
        yield "Field separator is " + separator(fieldSeparator);
      }
      case "recordsep" -> {
        recordSeparator = value == null ? recordSeparator : value;
        yield "Record separator is " + separator(recordSeparator);
      }
      case "fieldsep_zero" -> set("fieldsep", "\0");
      case "recordsep_zero" -> set("recordsep", "\0");
      case "csv_fieldsep" -> {
        if (value != null && !value.matches("[^\"\r\n]")) {
          throw new ShellException(
              "\\pset: csv_fieldsep must be one character, and no quote or line end");
        }
        csvSeparator = value == null ? csvSeparator : value;
        yield "Field separator for CSV is \"" + csvSeparator + "\".";
      }
      case "title", "C" -> {
        title = value == null ? "" : value;
        yield value == null ? "Title is unset." : "Title is \"" + value + "\".";
      }
      case "tableattr", "T" -> {
        tableAttributes = value == null ? "" : value;
        yield value == null ? "Table attributes unset." : "Table attributes are \"" + value + "\".";
      }
      case "pager" -> pager(value);
      case "pager_min_lines" -> {
        pagerMinLines = value == null ? pagerMinLines : number(option, value);
        yield "Pager won't be used for less than " + pagerMinLines + " lines.";
      }
      case "linestyle",
          "columns",
          "numericlocale",
          "unicode_border_linestyle",
          "unicode_column_linestyle",
          "unicode_header_linestyle" ->
          throw new ShellException("\\pset: option " + option + " is not supported");
      default -> throw new ShellException("\\pset: unknown option: " + option);
    };
  }

  private String expanded(@Nullable String value) throws ShellException {
    if ("auto".equalsIgnoreCase(value)) {
      expanded = Expanded.AUTO;
      return "Expanded display is used automatically.";
    }
    boolean on = Variables.toggle(value, expanded != Expanded.OFF);
    expanded = on ? Expanded.ON : Expanded.OFF;
    return "Expanded display is " + onOff(on) + ".";
  }

  private String pager(@Nullable String value) throws ShellException {
    if ("always".equalsIgnoreCase(value)) {
      pager = "always";
      return "Pager is always used.";
    }
    pager = onOff(Variables.toggle(value, pager.equals("on")));
    return pager.equals("on") ? "Pager is used for long output." : "Pager usage is off.";
  }

  private static int number(String option, String value) throws ShellException {
    if (!value.matches("\\d{1,9}")) {
      throw new ShellException("\\pset: " + option + " must be a number, not \"" + value + "\"");
    }
    return Integer.parseInt(value);
  }

  private static String separator(String text) {
    return text.equals("\0")
        ? "zero byte."
        : text.equals("\n") ? "<newline>." : "\"" + text + "\".";
  }

  private static String onOff(boolean on) {
    return on ? "on" : "off";
  }
}
