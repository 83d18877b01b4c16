package io.massifdb.sqlengine.statement.copy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Reads the text and CSV formats of COPY: lines, their fields, and a value of each field.
public final class CopyRecords implements CopyReader {
  /// A large message is read in slices, so that the line buffer stays small.
  private static final int SLICE_BYTES = 64 << 10;

  private final CopyOptions options;
  private final CopyTarget target;
  private final List<SqlType> types;
  private final EvaluationContext evaluation;
  private final Sink sink;
  private final CopyLines lines;
  private final CopyFields fields;
  private final @Nullable IntFunction<@Nullable Object> defaults;
  private final @Nullable SkippedRows skipped;
  private boolean headerDue;

  public CopyRecords(
      CopyOptions options, CopyTarget target, EvaluationContext evaluation, Sink sink) {
    this(options, target, evaluation, sink, null, null);
  }

  /// @param defaults computes a column's default; null without the option DEFAULT
  /// @param skipped null if an invalid value fails the statement
  CopyRecords(
      CopyOptions options,
      CopyTarget target,
      EvaluationContext evaluation,
      Sink sink,
      @Nullable IntFunction<@Nullable Object> defaults,
      @Nullable SkippedRows skipped) {
    this.defaults = defaults;
    this.skipped = skipped;
    this.options = options;
    this.target = target;
    this.types = target.types().stream().map(SqlType::asRead).toList();
    this.evaluation = evaluation;
    this.sink = sink;
    this.lines = new CopyLines(options, types.size(), sink::warn);
    this.fields = new CopyFields(options, target.columns());
    this.headerDue = options.header();
  }

  @Override
  public void feed(byte[] bytes) {
    for (int from = 0; from < bytes.length; from += SLICE_BYTES) {
      lines.append(bytes, from, Math.min(bytes.length, from + SLICE_BYTES));
      readLines();
    }
  }

  @Override
  public void finish() {
    lines.endInput();
    readLines();
    if (headerDue && options.matchHeader()) {
      throw target.atLine(CopyLines.malformed("missing header line"), 1, null);
    }
  }

  @Override
  public SqlException locate(SqlException error, long line, @Nullable String text, int column) {
    if (text == null || column < 0) {
      return target.atLine(error, line, text);
    }
    String value = fields.split(text).get(column);
    return value == null
        ? target.atNull(error, line, column)
        : target.atColumn(error, line, column, value);
  }

  private void readLines() {
    for (String line = nextLine(); line != null; line = nextLine()) {
      if (headerDue) {
        headerDue = false;
        header(line);
      } else {
        read(line);
      }
    }
  }

  private @Nullable String nextLine() {
    try {
      return lines.next();
    } catch (SqlException e) {
      throw target.atLine(e, lines.number(), null);
    }
  }

  private List<@Nullable String> split(String line) {
    // Without columns, the header and each row are an empty line.
    if (types.isEmpty() && line.isEmpty()) {
      return List.of();
    }
    try {
      return fields.split(line);
    } catch (SqlException e) {
      throw target.atLine(e, lines.number(), line);
    }
  }

  private void header(String line) {
    if (lines.endsInQuotes()) {
      // An unclosed quote made all rows part of the header.
      throw malformed("unterminated CSV quoted field", line);
    }
    if (!options.matchHeader()) {
      return;
    }
    List<@Nullable String> names = split(line);
    List<String> columns = target.columns();
    if (names.size() != columns.size()) {
      throw malformed(
          "wrong number of fields in header line: got %s, expected %d"
              .formatted(
                  names.size() > columns.size() ? "more" : String.valueOf(names.size()),
                  columns.size()),
          line);
    }
    for (int i = 0; i < columns.size(); i++) {
      String name = names.get(i);
      if (!columns.get(i).equals(name)) {
        String got =
            name == null ? "null value (\"" + options.nullString() + "\")" : "\"" + name + "\"";
        throw malformed(
            "column name mismatch in header line field %d: got %s, expected \"%s\""
                .formatted(i + 1, got, columns.get(i)),
            line);
      }
    }
  }

  private void read(String line) {
    List<@Nullable String> texts = split(line);
    if (texts.size() > types.size()) {
      throw malformed("extra data after last expected column", line);
    }
    List<@Nullable Object> values = new ArrayList<>(types.size());
    for (int i = 0; i < types.size(); i++) {
      if (i == texts.size()) {
        throw malformed("missing data for column \"" + target.columns().get(i) + "\"", line);
      }
      String text = texts.get(i);
      if (defaults != null && fields.isDefault(i)) {
        try {
          values.add(defaults.apply(i));
        } catch (SqlException e) {
          // An error of an earlier row, which was written just now, has its own line.
          throw e.context() != null ? e : target.atLine(e, lines.number(), line);
        }
      } else if (!add(values, text) && skipped != null) {
        skipped.add(lines.number(), i, text);
        return;
      }
    }
    sink.row(values, lines.number(), line);
  }

  /// Adds the value of the next column. Returns false if its row is to be skipped.
  private boolean add(List<@Nullable Object> values, @Nullable String text) {
    int column = values.size();
    try {
      try {
        values.add(text == null ? null : TextParser.parse(text, types.get(column), evaluation));
      } catch (SqlException e) {
        if (skipped == null || !SkippedRows.isAboutInput(e)) {
          throw e;
        }
        return false;
      }
      return skipped == null || skipped.fits(column, values.getLast());
    } catch (SqlException e) {
      throw target.atColumn(e, lines.number(), column, text);
    }
  }

  private SqlException malformed(String message, String line) {
    return target.atLine(CopyLines.malformed(message), lines.number(), line);
  }
}
