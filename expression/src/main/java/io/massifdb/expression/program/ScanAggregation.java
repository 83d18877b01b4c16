package io.massifdb.expression.program;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.DatumCodec;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import java.util.ArrayList;
import java.util.List;

/// A partial aggregation: a scan returns groups with their aggregate states instead of rows. The
/// gateway merges the states of all parts in scan order ([Accumulator#merge]).
///
/// @param groups indexes of the grouping columns in the projected rows; if empty, all rows form one
///   group, which exists only if there is a row
public record ScanAggregation(List<Integer> groups, List<Call> calls) {
  /// One aggregate; its function is [Function#isMergeable].
  ///
  /// @param arguments places of the columns that hold the arguments
  /// @param filterColumn place of a boolean column: only rows where it is true count; -1 = all rows
  /// @param type of the final value
  public record Call(Function function, List<Integer> arguments, int filterColumn, SqlType type) {
    public Call {
      arguments = List.copyOf(arguments);
    }

    /// Fresh state for rows of these types.
    Accumulator accumulator(List<SqlType> rowTypes) {
      if (!(function.implementation() instanceof Function.Aggregate aggregate)) {
        throw new AssertionError("no aggregate: " + function);
      }
      List<SqlType> types = arguments.stream().map(rowTypes::get).toList();
      return aggregate.create(types, type, EvaluationContext.NONE);
    }
  }

  public ScanAggregation {
    groups = List.copyOf(groups);
    calls = List.copyOf(calls);
  }

  /// Returns the output types: the grouping columns, then one state per call.
  public List<SqlType> outputTypes(List<SqlType> rowTypes) {
    List<SqlType> types = new ArrayList<>();
    groups.forEach(column -> types.add(rowTypes.get(column)));
    calls.forEach(call -> types.add(call.accumulator(rowTypes).stateType()));
    return types;
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter(64);
    writeTo(out);
    return out.toBytes();
  }

  public static ScanAggregation decode(byte[] bytes) {
    return readFrom(new ByteReader(bytes));
  }

  void writeTo(ByteWriter out) {
    out.writeList(groups, it -> out.writeVarint(it));
    out.writeVarint(calls.size());
    for (Call call : calls) {
      out.writeString(call.function().signature());
      out.writeList(call.arguments(), it -> out.writeVarint(it));
      out.writeSigned(call.filterColumn());
      DatumCodec.writeType(out, call.type());
    }
  }

  static ScanAggregation readFrom(ByteReader in) {
    List<Integer> groups = in.readList(in::readCount);
    List<Call> calls =
        in.readList(() ->
            new Call(
                FunctionLibrary.bySignature(in.readString()),
                in.readList(in::readCount),
                (int) in.readSigned(),
                DatumCodec.readType(in)));
    return new ScanAggregation(groups, calls);
  }
}
