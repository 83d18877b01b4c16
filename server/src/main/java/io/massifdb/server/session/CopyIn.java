package io.massifdb.server.session;

import io.massifdb.expression.Batch;
import io.massifdb.expression.EvaluationContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.SqlType;
import io.massifdb.expression.TextParser;
import io.massifdb.expression.Vector;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.server.backend.StatementProgress;
import io.massifdb.sqlfrontend.catalog.ColumnDescriptor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** COPY FROM STDIN under way: records become batches of values for a {@link TableLoad}. */
final class CopyIn implements AutoCloseable {
  /** A batch of wide rows ends early. */
  private static final int BATCH_BYTES_MAX = 4 << 20;

  private final TableLoad load;
  private final List<ColumnDescriptor> columns;
  private final List<SqlType> types;
  private final List<SqlType> typesAsRead;
  private final EvaluationContext evaluation;
  private final StatementProgress progress;
  private final CopyReader records;
  private Vector[] batch;
  private int batchRows;
  private long batchBytes;

  CopyIn(
      TableLoad load,
      List<ColumnDescriptor> columns,
      CopyOptions options,
      EvaluationContext evaluation,
      StatementProgress progress) {
    this.load = load;
    this.columns = columns;
    this.types = columns.stream().map(it -> it.type().withoutModifiers()).toList();
    this.typesAsRead = columns.stream().map(it -> it.type().asRead()).toList();
    this.evaluation = evaluation;
    this.progress = progress;
    this.batch = Batch.vectors(types, 16);
    this.records =
        options.binary()
            ? new BinaryCopy(types, this::add)
            : new CopyRecords(
                options, columns.stream().map(ColumnDescriptor::name).toList(), this::row);
  }

  int width() {
    return columns.size();
  }

  void data(byte[] content) {
    batchBytes += content.length;
    progress.addBytes(content.length);
    records.feed(content);
  }

  /** Writes the rest; the number of rows in all. */
  long finish() {
    records.finish();
    flush();
    return load.finish();
  }

  @Override
  public void close() {
    load.close();
  }

  private void row(List<@Nullable String> record) {
    if (record.size() > columns.size()) {
      throw new SqlException(
          SqlState.BAD_COPY_FILE_FORMAT, "extra data after last expected column");
    }
    if (record.size() < columns.size()) {
      throw new SqlException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "missing data for column \"" + columns.get(record.size()).name() + "\"");
    }
    List<@Nullable Object> values = new ArrayList<>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      String text = record.get(i);
      values.add(text == null ? null : TextParser.parse(text, typesAsRead.get(i), evaluation));
    }
    add(values);
  }

  private void add(List<@Nullable Object> values) {
    Work.checkpoint();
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
    load.add(new Batch(batchRows, batch));
    progress.addTuples(batchRows);
    batch = Batch.vectors(types, batchRows);
    batchRows = 0;
    batchBytes = 0;
  }
}
