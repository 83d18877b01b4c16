package io.massifdb.execution.flow;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.execution.proto.FlowProto;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Priority;
import java.time.Duration;
import java.util.List;

/// The messages of channel FLOW. What is malformed is an [IllegalArgumentException].
final class FlowCodec {
  private FlowCodec() {}

  static byte[] encode(FlowRequest request) {
    var out =
        FlowProto.FlowRequest.newBuilder()
            .setTransaction(request.flow().transaction().begin().value())
            .setNumber(request.flow().number());
    switch (request.action()) {
      case FlowRequest.Open open -> out.setOpen(open(open));
      case FlowRequest.Pull(int frame) -> out.setPull(frame);
      case FlowRequest.Keep _ -> out.setKeep(true);
      case FlowRequest.Close _ -> out.setClose(true);
    }
    return out.build().toByteArray();
  }

  static byte[] encode(FlowFrame frame) {
    var out =
        FlowProto.Frame.newBuilder().setLast(frame.last()).setLockWaitNanos(frame.lockWaitNanos());
    frame.batches().forEach(batch -> out.addBatches(ByteString.copyFrom(batch)));
    for (FlowFrame.Effort effort : frame.efforts()) {
      out.addEfforts(
          FlowProto.Effort.newBuilder()
              .setRows(effort.rows())
              .setNanosToFirst(effort.nanosToFirst())
              .setNanos(effort.nanos())
              .setSpilledBytes(effort.spilledBytes()));
    }
    return out.build().toByteArray();
  }

  private static FlowProto.Open.Builder open(FlowRequest.Open open) {
    var out =
        FlowProto.Open.newBuilder()
            .setSnapshot(open.snapshot().value())
            .setFragment(ByteString.copyFrom(open.fragment()))
            .setCreditBytes(open.creditBytes())
            .setOperatorBytes(open.operatorBytes())
            .setLimitBytes(open.limitBytes())
            .setMeasured(open.measured())
            .setLockTimeoutMillis(open.lockTimeout().toMillis())
            .setPriority(open.priority().encode());
    for (KeySpan span : open.spans().all()) {
      out.addSpans(
          FlowProto.Span.newBuilder()
              .setStart(ByteString.copyFrom(span.start().bytes()))
              .setEnd(ByteString.copyFrom(span.end().bytes())));
    }
    return out;
  }

  private static FlowRequest.Open open(FlowProto.Open in) {
    List<KeySpan> spans =
        in.getSpansList().stream()
            .map(span ->
                new KeySpan(
                    new Key(span.getStart().toByteArray()), new Key(span.getEnd().toByteArray())))
            .toList();
    return new FlowRequest.Open(
        new Timestamp(in.getSnapshot()),
        in.getFragment().toByteArray(),
        new KeySpans(spans),
        in.getCreditBytes(),
        in.getOperatorBytes(),
        in.getLimitBytes(),
        in.getMeasured(),
        Duration.ofMillis(in.getLockTimeoutMillis()),
        Priority.decode(in.getPriority()));
  }

  static FlowRequest decodeRequest(byte[] bytes) {
    try {
      var in = FlowProto.FlowRequest.parseFrom(bytes);
      FlowRequest.Action action =
          switch (in.getKindCase()) {
            case OPEN -> open(in.getOpen());
            case PULL -> new FlowRequest.Pull(in.getPull());
            case KEEP -> new FlowRequest.Keep();
            case CLOSE -> new FlowRequest.Close();
            case KIND_NOT_SET -> throw new IllegalArgumentException("unknown request to a flow");
          };
      return new FlowRequest(
          new FlowRequest.Id(new TransactionId(new Timestamp(in.getTransaction())), in.getNumber()),
          action);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed request to a flow", e);
    }
  }

  static FlowFrame decodeFrame(byte[] bytes) {
    try {
      var in = FlowProto.Frame.parseFrom(bytes);
      return new FlowFrame(
          in.getBatchesList().stream().map(ByteString::toByteArray).toList(),
          in.getLast(),
          in.getEffortsList().stream()
              .map(it ->
                  new FlowFrame.Effort(
                      it.getRows(), it.getNanosToFirst(), it.getNanos(), it.getSpilledBytes()))
              .toList(),
          in.getLockWaitNanos());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed frame of a flow", e);
    }
  }
}
