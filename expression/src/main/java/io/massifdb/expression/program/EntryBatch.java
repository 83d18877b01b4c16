package io.massifdb.expression.program;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.RowBlock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects stored index entries and filters them in batches, one condition at a time. A column is
/// decoded when a condition first needs it, and only for the remaining rows. Other columns are
/// decoded only for the rows that pass.
final class EntryBatch {
  private static final int FIRST_CAPACITY = 4;
  private static final byte[] NOTHING = {};

  /// A condition, and the columns that it needs.
  private record Stage(CompiledExpression condition, BitSet columns) {}

  /// A block's columns are not worth caching if fewer than one in this many rows is read.
  private static final int FEW = 16;

  private final ScanProgram program;
  private final ScanContext context;
  private final EntryReader reader;
  private final List<KeyTest> keyTests;
  private final List<Stage> stages;
  private final Vector[] vectors;
  private final BitSet decoded = new BitSet();
  private final BitSet wanted = new BitSet();
  private byte[][] keys = new byte[FIRST_CAPACITY][];
  private byte[][] values = new byte[FIRST_CAPACITY][];
  private int size;

  /// @param joinKeys tested first, because a join is more often selective than a condition
  /// @param conditions all must be true; each is tested only on the rows that passed the earlier
  ///   ones
  EntryBatch(
      ScanProgram program,
      List<ScanProgram.JoinKey> joinKeys,
      List<Expression> conditions,
      ScanContext context) {
    this.program = program;
    this.context = context;
    this.reader = new EntryReader(program);
    this.keyTests = Each.map(joinKeys, KeyTest::new);
    this.stages = Each.map(conditions, it -> new Stage(Evaluator.compile(it), columns(it)));
    this.vectors = Batch.vectors(program.columnTypes(), FIRST_CAPACITY);
    if (program.projections().isEmpty()) {
      wanted.set(0, vectors.length);
    } else {
      program.projections().forEach(projection -> wanted.or(columns(projection)));
    }
  }

  private static BitSet columns(Expression expression) {
    BitSet columns = new BitSet();
    collect(expression, columns);
    return columns;
  }

  private static void collect(Expression expression, BitSet columns) {
    if (expression instanceof Expression.Column column) {
      columns.set(column.index());
    }
    expression.children().forEach(child -> collect(child, columns));
  }

  int size() {
    return size;
  }

  void add(byte[] key, byte[] value) {
    if (size == keys.length) {
      int capacity = Math.min(Batch.CAPACITY, size * 4);
      keys = Arrays.copyOf(keys, capacity);
      values = Arrays.copyOf(values, capacity);
    }
    keys[size] = key;
    values[size++] = value;
  }

  /// Returns the rows that pass and starts a new batch. The result is valid until the next call.
  Batch take() {
    int rowCount = size;
    for (Vector vector : vectors) {
      vector.clear();
      vector.resize(size);
    }
    decoded.clear();
    int[] alive = new int[size];
    Arrays.setAll(alive, i -> i);
    int count = size;
    for (KeyTest test : keyTests) {
      if (test.isWorthwhile()) {
        decode(test.columns(), alive, count);
        count = test.filter(vectors, alive, count);
      }
    }
    for (Stage stage : stages) {
      decode(stage.columns(), alive, count);
      count = stage.condition().filter(new Batch(rowCount, vectors, alive, count), alive, context);
      if (count == 0) {
        break;
      }
    }
    decode(wanted, alive, count);
    Batch passed = new Batch(rowCount, vectors, selection(alive, count), count);
    Arrays.fill(keys, 0, size, NOTHING);
    Arrays.fill(values, 0, size, NOTHING);
    size = 0;
    return passed;
  }

  /// Returns null if all rows are selected, because loops without a selection are fastest.
  private int @Nullable [] selection(int[] alive, int count) {
    return count == size ? null : alive;
  }

  /// Returns the rows `from` to `to` of a block that pass, valid until the next call. No added
  /// entries may be pending.
  Batch take(RowBlock rows, int from, int to) {
    int rowCount = rows.size();
    Vector[] columns = new Vector[vectors.length];
    int[] alive = new int[to - from];
    Arrays.setAll(alive, i -> from + i);
    int count = alive.length;
    BlockColumns known = BlockColumns.of(rows, program);
    for (KeyTest test : keyTests) {
      if (test.isWorthwhile()) {
        fill(columns, test.columns(), known, rows, alive, count);
        count = test.filter(columns, alive, count);
      }
    }
    for (Stage stage : stages) {
      fill(columns, stage.columns(), known, rows, alive, count);
      count = stage.condition().filter(new Batch(rowCount, columns, alive, count), alive, context);
      if (count == 0) {
        break;
      }
    }
    fill(columns, wanted, known, rows, alive, count);
    return new Batch(rowCount, columns, count == rowCount ? null : alive, count);
  }

  private void fill(
      Vector[] columns, BitSet needed, BlockColumns known, RowBlock rows, int[] alive, int count) {
    for (int column = needed.nextSetBit(0); column >= 0; column = needed.nextSetBit(column + 1)) {
      if (columns[column] != null) {
        continue;
      }
      ScanProgram.Source source = program.columns().get(column);
      Vector whole = known.find(source);
      if (whole == null && !areFew(count, rows)) {
        whole = known.load(source, rows);
      }
      columns[column] = whole != null ? whole : known.decode(source, rows, alive, count);
    }
  }

  /// Whether `count` is so small a part of the block that decoding row by row is cheaper.
  static boolean areFew(int count, RowBlock rows) {
    return count * FEW < rows.size();
  }

  private void decode(BitSet columns, int[] alive, int count) {
    for (int column = columns.nextSetBit(0); column >= 0; column = columns.nextSetBit(column + 1)) {
      if (decoded.get(column)) {
        continue;
      }
      if (reader.isOfKey(column)) {
        reader.readKeys(keys, alive, count, vectors);
        for (int i = 0; i < vectors.length; i++) {
          if (reader.isOfKey(i)) {
            decoded.set(i);
          }
        }
      } else {
        reader.readValues(column, values, alive, count, vectors[column]);
        decoded.set(column);
      }
    }
  }
}
