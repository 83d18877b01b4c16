package io.massifdb.execution.write.erasure;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.operator.scan.ScanOperator;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.EntriesOfRows;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.txnlayer.TransactionErasures;
import java.util.ArrayList;
import java.util.List;

/// Deletes the index entries of the rows that one scan has erased. If those are a large part of an
/// index, its ranges erase the entries in their own order, and nothing is sorted. Otherwise the
/// rows are read once more, and their entries are deleted like those of any DELETE.
///
/// The snapshot must not move between the erasure of the rows and that of their entries, or the
/// entries of a new row among them would go too. So the ordinary deletions come last.
final class ErasedEntries {
  /// Erasing scans the whole index, at about a tenth of the cost of deleting an entry by its key.
  private static final int SCANNED_PER_ERASED_MAX = 10;

  private final IndexScan scan;
  private final TableLayout table;
  private final ExecutionContext context;
  private final DataWrites.Buffer buffer;
  private final TransactionErasures erasures;

  /// The erased rows whose entries are still there.
  private final List<KeySpan> stretches = new ArrayList<>();

  private long stretchBytes;
  private long rows;

  /// Whether the rows are so scattered that their spans do not fit into a request.
  private boolean areScattered;

  ErasedEntries(
      IndexScan scan, TableLayout table, ExecutionContext context, DataWrites.Buffer buffer) {
    this.scan = scan;
    this.table = table;
    this.context = context;
    this.buffer = buffer;
    this.erasures = context.data().writes().erasures();
  }

  void add(TransactionErasures.Page page) {
    if (table.secondaries().isEmpty()) {
      return;
    }
    rows += page.erased();
    for (KeySpan stretch : page.stretches()) {
      stretches.add(stretch);
      stretchBytes += EntriesOfRows.bytesOf(stretch);
    }
    areScattered |= stretchBytes > buffer.bytesMax() / 2;
    if (areScattered) {
      deleteEach(table.secondaries());
    }
  }

  void finish() {
    if (!stretches.isEmpty()) {
      deleteEach(Each.filter(table.secondaries(), index -> !(mayErase(index) && erase(index))));
    }
  }

  /// An index that is being built may lack entries at the snapshot, and gain them later.
  private boolean mayErase(IndexLayout index) {
    return index.isOrdered()
        && index.state().isPublic()
        && erasures.estimateKeys(index.span()) / SCANNED_PER_ERASED_MAX <= rows;
  }

  /// Returns false if some entries may be left.
  private boolean erase(IndexLayout index) {
    IndexLayout primary = table.primary();
    ScanProgram rowKeys =
        new ScanProgram(
            index.keyColumns(),
            index.valueLayout(),
            Each.map(primary.keyIds(), index::source),
            null,
            List.of(),
            -1);
    byte[] program =
        EntriesOfRows.encode(
            rowKeys, primary.storageId(), primary.indexId(), primary.keyColumns(), stretches);
    for (KeySpan rest = index.span(); rest != null; ) {
      context.evaluation().checkCancelled();
      TransactionErasures.Page page = erasures.eraseEntries(rest, program);
      if (page == null) {
        return false;
      }
      page.left().forEach(key -> context.data().writes().write(DataWrites.Kind.ENTRY, key, null));
      rest = page.rest();
    }
    return true;
  }

  /// The statement does not see its own erasures, so it finds the rows as they were.
  private void deleteEach(List<IndexLayout> indexes) {
    if (!indexes.isEmpty() && !stretches.isEmpty()) {
      TableLayout indexed = table.with(indexes, table.expressions());
      IndexValues values = new IndexValues(table, indexes, context.evaluation());
      RowWriter writer = new RowWriter(indexed, context.data(), context.evaluation());
      try (ScanOperator erased =
          new ScanOperator(
              tableRows(writer), context.data(), context.evaluation(), PlanParts.NONE)) {
        erased.open();
        erased.continueWith(stretches);
        for (Batch batch = erased.next(); batch != null; batch = erased.next()) {
          Batch old = values.ofStored(batch);
          for (int i = 0; i < old.size(); i++) {
            writer.deleteEntries(old.datums(i));
          }
          writer.flush();
        }
      }
    }
    stretches.clear();
  }

  /// Returns the scan without locks, and with table rows as its output. It keeps its filter, so
  /// that it relies on no more than the erasure did.
  private IndexScan tableRows(RowWriter writer) {
    IndexLayout primary = table.primary();
    List<ScanProgram.Source> sources = new ArrayList<>(scan.sources());
    List<Expression> row = new ArrayList<>();
    for (TableColumn column : table.columns()) {
      boolean isNeeded = writer.deletesBy(row.size()) || !table.expressions().isEmpty();
      if (!isNeeded || !primary.covers(column.id())) {
        row.add(new Expression.Constant(null, column.type()));
        continue;
      }
      ScanProgram.Source source = primary.source(column.id());
      if (!sources.contains(source)) {
        sources.add(source);
      }
      row.add(new Expression.Column(sources.indexOf(source), column.type()));
    }
    return new IndexScan(
        Each.map(table.columns(), it -> new OutputColumn(it.name(), it.type())),
        scan.tableName(),
        primary,
        sources,
        scan.spans(),
        scan.filter(),
        row,
        null,
        /* reverse= */ false,
        Locking.NONE);
  }
}
