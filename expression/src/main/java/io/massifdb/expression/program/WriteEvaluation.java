package io.massifdb.expression.program;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.ScanEvaluator.ProgramFailure;
import io.massifdb.kvapi.port.ScanEvaluator.RowChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A compiled [WriteProgram], which runs on batches of one row. Many threads may use it at once.
final class WriteEvaluation {
  private final WriteProgram program;
  private final EvaluationContext context;
  private final EntryReader pattern;
  private final List<SqlType> types;
  private final @Nullable CompiledExpression filter;
  private final @Nullable List<CompiledExpression> row;
  private final List<CompiledExpression> checks;
  private final @Nullable List<CompiledExpression> returning;

  WriteEvaluation(WriteProgram program, EvaluationContext context) {
    this.program = program;
    this.context = context;
    ScanProgram read =
        new ScanProgram(
            program.keyColumns(), program.layout(), program.columns(), null, List.of(), -1);
    this.pattern = new EntryReader(read);
    this.types = read.columnTypes();
    this.filter = program.filter() == null ? null : Evaluator.compile(program.filter());
    this.row = program.row() == null ? null : Each.map(program.row(), Evaluator::compile);
    this.checks = Each.map(program.checks(), Evaluator::compile);
    this.returning =
        program.returning() == null ? null : Each.map(program.returning(), Evaluator::compile);
  }

  RowChange change(byte[] key, byte[] value, long writer) {
    EntryReader reader = new EntryReader(pattern);
    Vector[] old = decode(reader, key, value);
    Batch one = new Batch(1, old);

    if (filter != null && filter.filter(one, new int[1], context) == 0) {
      return RowChange.NONE;
    }

    if (row == null) {
      return new RowChange(true, null, output(one));
    }
    Batch changed = new Batch(1, evaluate(row, one));
    check(changed);
    List<@Nullable Object> values = new ArrayList<>(program.valueOrdinals().size());
    for (int ordinal : program.valueOrdinals()) {
      values.add(changed.column(ordinal).get(0));
    }
    long stamp = RowStamps.after(reader.stamp(value), writer);
    return new RowChange(
        true, RowStamps.stamped(RowCodec.encode(program.layout(), values), stamp), output(changed));
  }

  private Vector[] decode(EntryReader reader, byte[] key, byte[] value) {
    Vector[] vectors = Batch.vectors(types, 1);
    for (Vector vector : vectors) {
      vector.resize(1);
    }
    reader.read(key, value, vectors, 0);
    return vectors;
  }

  private Vector[] evaluate(List<CompiledExpression> expressions, Batch batch) {
    Vector[] results = new Vector[expressions.size()];
    for (int i = 0; i < results.length; i++) {
      results[i] = expressions.get(i).evaluate(batch, context);
    }
    return results;
  }

  private void check(Batch changed) {
    for (int ordinal : program.notNull()) {
      if (changed.column(ordinal).isNull(0)) {
        throw new ProgramFailure(new byte[0], "a column that must not be NULL is");
      }
    }
    for (Vector truth : evaluate(checks, changed)) {
      if (!truth.isNull(0) && !((LongVector) truth).getBoolean(0)) {
        throw new ProgramFailure(new byte[0], "a check is violated");
      }
    }
  }

  private byte[] output(Batch seen) {

    return returning == null
        ? new byte[0]
        : BatchCodec.encode(new Batch(1, evaluate(returning, seen)));
  }
}
