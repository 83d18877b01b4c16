package io.massifdb.shell;

import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.Settings;
import io.massifdb.shell.output.Sink;
import io.massifdb.shell.script.Context;
import io.massifdb.shell.system.ShellException;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say how results look and where they go.
final class OutputOptions {
  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "table, csv, tsv, json, jsonl, vertical, markdown, html or unaligned (default table).")
  private @Nullable String format;

  @Option(
      names = {"-A", "--no-align"},
      description = "Unaligned output.")
  private boolean unaligned;

  @Option(names = "--csv", description = "CSV output.")
  private boolean csv;

  @Option(
      names = {"-H", "--html"},
      description = "HTML output.")
  private boolean html;

  @Option(
      names = {"-t", "--tuples-only"},
      description = "Rows only.")
  private boolean tuplesOnly;

  @Option(
      names = {"-x", "--expanded"},
      description = "One field a line.")
  private boolean expanded;

  @Option(
      names = {"-F", "--field-separator"},
      paramLabel = "TEXT",
      description = "Between the fields of unaligned output (default |).")
  private @Nullable String fieldSeparator;

  @Option(
      names = {"-R", "--record-separator"},
      paramLabel = "TEXT",
      description = "Between the rows of unaligned output (default a newline).")
  private @Nullable String recordSeparator;

  @Option(
      names = {"-z", "--field-separator-zero"},
      description = "A zero byte between fields.")
  private boolean zeroFields;

  @Option(
      names = {"-0", "--record-separator-zero"},
      description = "A zero byte after each row.")
  private boolean zeroRecords;

  @Option(
      names = {"-T", "--table-attr"},
      paramLabel = "TEXT",
      description = "Attributes of the HTML table.")
  private @Nullable String tableAttributes;

  @Option(
      names = {"-P", "--pset"},
      paramLabel = "NAME[=VALUE]",
      description = "Set an option of \\pset, for instance pager=off.")
  private List<String> assignments = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write results to this file, or to |PROGRAM.")
  private @Nullable String target;

  @Option(
      names = {"-L", "--log-file"},
      paramLabel = "FILE",
      description = "Also append statements and results to this file.")
  private @Nullable String log;

  Settings settings() throws ShellException {
    Settings settings = new Settings();
    settings.set(
        "format",
        format != null ? format : csv ? "csv" : html ? "html" : unaligned ? "unaligned" : null);
    settings.set("tuples_only", Boolean.toString(tuplesOnly));
    settings.set("expanded", Boolean.toString(expanded));
    settings.set("fieldsep", zeroFields ? "\0" : fieldSeparator);
    settings.set("recordsep", zeroRecords ? "\0" : recordSeparator);
    settings.set("tableattr", tableAttributes);
    for (String assignment : assignments) {
      settings.assign(assignment);
    }
    return settings;
  }

  void openFiles(Output output, Context context) throws ShellException {
    if (target != null) {
      output.redirect(Sink.open(target, context.host(), context::charset));
    }
    if (log != null) {
      output.logTo(
          Sink.ofFile(
              log,
              context.host(),
              context::charset,
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND));
    }
  }
}
