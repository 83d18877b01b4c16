package io.massifdb.sqlengine.statement.subscription;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.Names;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.statement.copy.CopyOptions;
import io.massifdb.sqlengine.statement.copy.CopyReader;
import io.massifdb.sqlengine.statement.copy.CopyRecords;
import io.massifdb.sqlengine.statement.copy.CopyTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A copy into a table that may have some of its rows already. It inserts only the others.
///
/// Two rows are the same if the copied columns have the same texts, and equal rows are counted. The
/// received rows and the comparison spill to disk, so memory stays bounded.
public final class CopyCompletion implements CopyReader.Sink, AutoCloseable {
  private final ReplicaWrites writes;
  private final TableDescriptor table;
  private final List<ColumnDescriptor> columns;
  private final CopyReader records;

  /// The copied columns, and then the row's line in the copy.
  private final List<SqlType> types;

  private final RowSpool received;
  private Vector[] batch;
  private int batchRows;

  CopyCompletion(
      ReplicaWrites writes,
      PlanExecutor executor,
      TableDescriptor table,
      List<ColumnDescriptor> columns) {
    this.writes = writes;
    this.table = table;
    this.columns = columns;
    this.types = new ArrayList<>(Each.map(columns, it -> it.type().withoutModifiers()));
    types.add(SqlType.INT8);
    this.batch = Batch.vectors(types, 16);
    this.records =
        new CopyRecords(
            CopyOptions.of(Map.of(), TextEncoding.UTF8),
            new CopyTarget(
                table.name(),
                Each.map(columns, ColumnDescriptor::name),
                Each.map(columns, ColumnDescriptor::type)),
            writes.evaluation(),
            this);
    this.received = executor.spool(types);
  }

  /// Takes the next bytes of COPY's text format.
  public void data(byte[] content) {
    records.feed(content);
    flush();
  }

  @Override
  public void row(List<@Nullable Object> values, long line, @Nullable String text) {
    Work.checkpoint();
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      batch[i].append(
          value == null ? null : Casts.applyModifiers(value, columns.get(i).type(), false));
    }
    batch[values.size()].append(line);
    if (++batchRows == Batch.CAPACITY) {
      flush();
    }
  }

  /// A worker's session has no client to warn.
  @Override
  public void warn(String message) {}

  private void flush() {
    if (batchRows > 0) {
      received.append(new Batch(batchRows, batch));
      batch = Batch.vectors(types, batchRows);
      batchRows = 0;
    }
  }

  /// Returns how many rows it has inserted. It is empty, and nothing is written, if the table has a
  /// row that the copy lacks: that may be an outdated row of the publisher or a local one.
  public OptionalLong finish() {
    records.finish();
    flush();
    CatalogSnapshot catalog = writes.forReplica(table, _ -> true);
    String name = Names.ownRows(table, catalog);
    List<String> own = Each.map(columns, it -> Names.quoted(it.name()));
    List<String> given = IntStream.range(0, own.size()).mapToObj(i -> "v" + i).toList();
    String surplus =
        "SELECT %s FROM %s EXCEPT ALL SELECT %s FROM %s LIMIT 1"
            .formatted(digest(own), name, digest(given), ReplicaWrites.ROWS);
    return writes.withExactFloats(() -> {
      try (ResultCursor cursor = writes.open(writes.plan(catalog, surplus, types), received)) {
        if (cursor.next() != null) {
          return OptionalLong.empty();
        }
      }
      return OptionalLong.of(
          writes.write(
              writes.plan(
                  catalog, insertion(Names.qualified(table, catalog), name, own, given), types),
              received));
    });
  }

  /// Among equal rows each local one counts -1 and comes first. So the sum is positive for just
  /// those received rows that have no local twin.
  private static String insertion(
      String target, String name, List<String> own, List<String> given) {
    String values = String.join("", Each.map(given, it -> it + ", "));
    return """
    INSERT INTO %s %s SELECT %s FROM (
      SELECT %s line, sum(weight) OVER (PARTITION BY digest ORDER BY line) AS surplus FROM (
        SELECT %s v%d AS line, %s AS digest, 1 AS weight FROM %s
        UNION ALL SELECT %s 0, %s, -1 FROM %s) AS weighed) AS counted
    WHERE surplus > 0 ORDER BY line\
    """
        .formatted(
            target,
            own.isEmpty() ? "" : "(" + String.join(", ", own) + ")",
            String.join(", ", given),
            values,
            values,
            given.size(),
            digest(given),
            ReplicaWrites.ROWS,
            "NULL, ".repeat(own.size()),
            digest(own),
            name);
  }

  private static String digest(List<String> values) {
    return "sha256(convert_to(ROW(%s)::text, 'UTF8'))".formatted(String.join(", ", values));
  }

  @Override
  public void close() {
    received.close();
  }
}
