package io.massifdb.execution.flow;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.execution.proto.FlowProto;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.trace.TraceParent;
import java.time.Duration;
import java.util.List;

/// Encodes the messages of channel FLOW. Malformed input throws [IllegalArgumentException].
final class FlowCodec {
  private FlowCodec() {}

  static byte[] encode(FlowRequest request) {
    var out =
        FlowProto.FlowRequest.newBuilder()
            .setTransaction(request.flow().transaction().begin().value())
            .setNumber(request.flow().number());
    switch (request.action()) {
      case FlowRequest.Open open -> out.setOpen(open(open));
      case FlowRequest.Pull(int partition, int frame) -> {
        out.setPull(frame);
        if (partition != FlowRequest.Pull.FOR_GATEWAY) {
          out.setPartition(partition);
        }
      }
      case FlowRequest.Keep _ -> out.setKeep(true);
      case FlowRequest.Close _ -> out.setClose(true);
    }
    return out.build().toByteArray();
  }

  static byte[] encode(FlowFrame frame) {
    var out =
        FlowProto.Frame.newBuilder().setLast(frame.last()).setLockWaitNanos(frame.lockWaitNanos());
    frame.batches().forEach(batch -> out.addBatches(ByteString.copyFrom(batch)));
    for (FlowFrame.StageStats effort : frame.efforts()) {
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
            .setPriority(open.priority().encode())
            .setPartitions(open.wiring().partitions())
            .setPartition(open.wiring().partition());
    TraceParent trace = open.trace();
    if (trace != null) {
      out.setTraceParent(ByteString.copyFrom(trace.encode()));
    }
    for (List<FlowRequest.Address> sources : open.wiring().inputs()) {
      var input = out.addInputsBuilder();
      sources.forEach(source ->
          input.addSourcesBuilder().setNode(source.node().value()).setNumber(source.id().number()));
    }
    for (KeySpan span : open.spans() == null ? List.<KeySpan>of() : open.spans().all()) {
      out.addSpans(
          FlowProto.Span.newBuilder()
              .setStart(ByteString.copyFrom(span.start().bytes()))
              .setEnd(ByteString.copyFrom(span.end().bytes())));
    }
    return out;
  }

  private static List<FlowRequest.Address> sources(FlowProto.Input in, TransactionId transaction) {
    return in.getSourcesList().stream()
        .map(source ->
            new FlowRequest.Address(
                new NodeId(source.getNode()), new FlowRequest.Id(transaction, source.getNumber())))
        .toList();
  }

  private static FlowRequest.Open open(FlowProto.Open in, TransactionId transaction) {
    List<KeySpan> spans =
        in.getSpansList().stream()
            .map(span ->
                new KeySpan(
                    new Key(span.getStart().toByteArray()), new Key(span.getEnd().toByteArray())))
            .toList();
    return new FlowRequest.Open(
        new Timestamp(in.getSnapshot()),
        in.getFragment().toByteArray(),
        spans.isEmpty() ? null : new KeySpans(spans),
        new FlowRequest.Wiring(
            in.getPartitions(),
            in.getPartition(),
            in.getInputsList().stream().map(input -> sources(input, transaction)).toList()),
        in.getCreditBytes(),
        in.getOperatorBytes(),
        in.getLimitBytes(),
        in.getMeasured(),
        Duration.ofMillis(in.getLockTimeoutMillis()),
        Priority.decode(in.getPriority()),
        in.getTraceParent().size() == TraceParent.BYTES
            ? TraceParent.decode(in.getTraceParent().asReadOnlyByteBuffer())
            : null);
  }

  static FlowRequest decodeRequest(byte[] bytes) {
    try {
      var in = FlowProto.FlowRequest.parseFrom(bytes);
      TransactionId transaction = new TransactionId(new Timestamp(in.getTransaction()));
      FlowRequest.Action action =
          switch (in.getKindCase()) {
            case OPEN -> open(in.getOpen(), transaction);
            case PULL ->
                new FlowRequest.Pull(
                    in.hasPartition() ? in.getPartition() : FlowRequest.Pull.FOR_GATEWAY,
                    in.getPull());
            case KEEP -> new FlowRequest.Keep();
            case CLOSE -> new FlowRequest.Close();
            case KIND_NOT_SET -> throw new IllegalArgumentException("unknown request to a flow");
          };
      return new FlowRequest(new FlowRequest.Id(transaction, in.getNumber()), action);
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
                  new FlowFrame.StageStats(
                      it.getRows(), it.getNanosToFirst(), it.getNanos(), it.getSpilledBytes()))
              .toList(),
          in.getLockWaitNanos());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed frame of a flow", e);
    }
  }
}
