package io.massifdb.sqlengine.statement.copy;

import io.massifdb.execution.RejectedRows;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.TableLoad;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A running COPY FROM STDIN. It turns records into batches of values for a [TableLoad].
public final class CopyIn implements CopyReader.Sink, AutoCloseable {
  /// A batch of wide rows ends early.
  private static final int BATCH_BYTES_MAX = 4 << 20;

  private final TableLoad load;
  private final List<String> columns;
  private final @Nullable CopyFilter filter;

  /// The types of the rows that are loaded. A filter adds the columns that the input leaves out.
  private final List<SqlType> types;

  private final ResultSink results;
  private final StatementProgress progress;
  private final CopyReader records;
  private final KeyLines keyLines;
  private final @Nullable SkippedRows skipped;

  /// The input line of each row in the batch, for constraint errors.
  private final long[] lines = new long[Batch.CAPACITY];

  private final @Nullable String[] texts = new @Nullable String[Batch.CAPACITY];
  private Vector[] batch;

  private boolean hasNamedLine;

  private int batchRows;
  private long batchBytes;

  CopyIn(
      TableLoad load,
      CopyTarget target,
      CopyOptions options,
      @Nullable ColumnDefaults defaults,
      @Nullable CopyFilter filter,
      EvaluationContext evaluation,
      ResultSink results,
      StatementProgress progress) {
    this.load = load;
    this.columns = target.columns();
    this.filter = filter;
    CopyTarget loaded = filter == null ? target : CopyTarget.of(target.table(), filter.columns());
    this.types = loaded.types().stream().map(SqlType::withoutModifiers).toList();
    this.keyLines = new KeyLines(load.table(), loaded.columns());
    this.results = results;
    this.progress = progress;
    this.batch = Batch.vectors(types, 16);
    this.skipped =
        options.errors().skips()
            ? new SkippedRows(options.errors(), target, evaluation, results, progress)
            : null;
    this.records =
        options.binary()
            ? new BinaryCopy(target, options.encoding(), this)
            : new CopyRecords(
                options,
                target,
                evaluation,
                this,
                defaults == null ? null : column -> next(defaults, column),
                skipped);
  }

  private @Nullable Object next(ColumnDefaults defaults, int column) {
    if (defaults.seeEarlierRows()) {
      flush();
    }
    return defaults.next(column);
  }

  int width() {
    return columns.size();
  }

  public void data(byte[] content) {
    batchBytes += content.length;
    progress.addBytes(content.length);
    records.feed(content);
  }

  /// Writes the remaining rows and returns the total row count.
  public long finish() {
    records.finish();
    flush();
    long rows = load.finish();
    if (skipped != null) {
      skipped.report();
    }
    return rows;
  }

  @Override
  public void close() {
    try (keyLines) {
      load.close();
    }
  }

  @Override
  public void warn(String message) {
    results.notice("WARNING", "01000", message);
  }

  @Override
  public void row(List<@Nullable Object> values, long line, @Nullable String text) {
    Work.checkpoint();
    if (filter == null) {
      add(values, line, text);
      return;
    }
    if (filter.seesEarlierRows()) {
      flush();
    }
    List<@Nullable Object> completed =
        filter.apply(
            values,
            (error, column) ->
                records.locate(error, line, text, column == null ? -1 : columns.indexOf(column)));
    if (completed == null) {
      progress.addExcluded();
    } else {
      add(completed, line, text);
    }
  }

  private void add(List<@Nullable Object> values, long line, @Nullable String text) {
    lines[batchRows] = line;
    texts[batchRows] = text;
    for (int i = 0; i < batch.length; i++) {
      batch[i].append(values.get(i));
    }
    if (++batchRows == Batch.CAPACITY || batchBytes >= BATCH_BYTES_MAX) {
      flush();
    }
  }

  private void flush() {
    if (batchRows == 0) {
      return;
    }
    Batch rows = new Batch(batchRows, batch);
    keyLines.add(rows, lines, load.workspaceOfLateChecks());
    load.add(rows, this::locate);
    Arrays.fill(texts, 0, batchRows, null);
    progress.addTuples(batchRows);
    batch = Batch.vectors(types, batchRows);
    batchRows = 0;
    batchBytes = 0;
  }

  /// Adds the line to a duplicate key error that names none, if its key is still known.
  public SqlException locateDuplicate(SqlException error) {
    OptionalLong line = hasNamedLine ? OptionalLong.empty() : keyLines.lineOf(error);
    return line.isEmpty() ? error : records.locate(error, line.getAsLong(), null, -1);
  }

  private SqlException locate(SqlException error, RejectedRows.Place place) {
    hasNamedLine = true;
    // PostgreSQL does not show the line of a duplicate key.
    String text = error.state().equals(SqlState.UNIQUE_VIOLATION) ? null : texts[place.row()];
    String column = place.column();
    return records.locate(
        error, lines[place.row()], text, column == null ? -1 : columns.indexOf(column));
  }
}
