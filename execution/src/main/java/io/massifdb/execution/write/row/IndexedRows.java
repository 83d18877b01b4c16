package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.IndexExpression;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.operator.WideRows;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanOutput;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/// Reads a table for one of its indexes. The ranges send only the columns that the index needs, and
/// the gateway computes its expressions for a batch at a time.
public final class IndexedRows {
  /// Expressions that may make large values get no more rows than this at once.
  private static final int SLICE_ROWS = 16;

  private final TableLayout table;
  private final IndexValues values;
  private final ScanProgram program;
  private final boolean mayWiden;

  /// The ordinals of the program's columns.
  private final List<Integer> stored = new ArrayList<>();

  /// The ordinals of the wanted columns that rows do not store.
  private final List<Integer> virtual = new ArrayList<>();

  /// @param wanted the ordinals of the columns that the batches must have
  public IndexedRows(
      TableLayout table, IndexLayout index, IntStream wanted, EvaluationContext evaluation) {
    this.table = table;
    this.values = new IndexValues(table, List.of(index), evaluation);
    Set<Integer> needed = new TreeSet<>();
    wanted.forEach(needed::add);
    List<IndexExpression> expressions =
        Each.filter(table.expressions(), it -> index.dependsOn(it.ordinal()));
    expressions.forEach(it -> ExpressionTree.addColumns(it.value(), needed));
    IndexLayout primary = table.primary();
    for (int ordinal : needed) {
      (primary.covers(columnId(ordinal)) ? stored : virtual).add(ordinal);
    }
    this.program =
        new ScanProgram(
            primary.keyColumns(),
            primary.valueLayout(),
            Each.map(stored, ordinal -> primary.source(columnId(ordinal))),
            null,
            List.of(),
            -1);
    this.mayWiden =
        Each.any(
            expressions,
            it -> ExpressionTree.any(it.value(), part -> WideRows.mayWiden(List.of(part))));
  }

  private int columnId(int ordinal) {
    return table.columns().get(ordinal).id();
  }

  /// @param batches receives table rows, in which a column that is not needed has no vector
  /// @param pages receives the number of rows after each page
  public void read(DataAccess data, KeySpans spans, Consumer<Batch> batches, LongConsumer pages) {
    try (DataReads.Chunks chunks =
        data.reads().scan(Specs.scan(spans, false, program.encode(), 0, Locking.NONE))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        byte[] output = chunk.output();
        if (chunk.rows() > 0 && output != null) {
          ScanOutput.batches(output, program.outputTypes()).forEach(it -> complete(it, batches));
        }
        pages.accept(chunk.rows());
      }
    }
  }

  private void complete(Batch scanned, Consumer<Batch> batches) {
    int step = mayWiden ? SLICE_ROWS : scanned.size();
    for (int from = 0; from < scanned.size(); from += step) {
      Work.checkpoint();
      Batch slice = scanned.part(from, Math.min(from + step, scanned.size())).compact();
      batches.accept(values.ofNew(asTableRows(slice)));
    }
  }

  private Batch asTableRows(Batch scanned) {
    Vector[] columns = new Vector[table.columns().size()];
    for (int i = 0; i < stored.size(); i++) {
      columns[stored.get(i)] = scanned.column(i);
    }
    for (int ordinal : virtual) {
      Vector nulls = Vector.create(table.columns().get(ordinal).type(), scanned.size());
      nulls.resize(scanned.size());
      nulls.setNull(0);
      nulls.spreadFirst();
      columns[ordinal] = nulls;
    }
    return new Batch(scanned.size(), columns);
  }
}
