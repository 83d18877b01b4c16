package io.massifdb.cluster.recovery;

import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.recovery.LogTail;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import io.massifdb.rangestore.recovery.UnfinishedTransaction;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The surveys of one or more nodes as a file; see `docs/internals/formats/repair.md`.
public final class SurveyFile {
  private static final byte[] MAGIC = "massif-recovery-1\n".getBytes(StandardCharsets.US_ASCII);
  private static final int DIGEST_BYTES = 32;

  private SurveyFile() {}

  public static byte[] encode(List<Survey> surveys) {
    ByteSink out = new ByteSink(4096).raw(MAGIC);
    list(out, surveys, survey -> write(out, survey));
    return out.raw(sha256(out.toBytes())).toBytes();
  }

  /// Empty if the bytes are not such a file, or not all of one.
  public static Optional<List<Survey>> decode(byte[] file) {
    int end = file.length - DIGEST_BYTES;
    if (end < MAGIC.length
        || !Arrays.equals(file, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
        || !Arrays.equals(
            sha256(Arrays.copyOf(file, end)), Arrays.copyOfRange(file, end, file.length))) {
      return Optional.empty();
    }
    ByteSource in = new ByteSource(Arrays.copyOfRange(file, MAGIC.length, end));
    return Optional.of(list(in, () -> survey(in)));
  }

  static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  private static <T> void list(ByteSink out, List<T> items, Consumer<T> write) {
    out.varint(items.size());
    items.forEach(write);
  }

  private static <T> List<T> list(ByteSource in, Supplier<T> read) {
    List<T> items = new ArrayList<>();
    for (int left = in.varint(); left > 0; left--) {
      items.add(read.get());
    }
    return items;
  }

  private static void write(ByteSink out, Survey survey) {
    out.bytes(survey.clusterId().getBytes(StandardCharsets.UTF_8));
    out.i32(survey.node().value()).i32(survey.format()).i64(survey.wallMillis());
    list(out, survey.members(), member -> out.bytes(DescriptorCodec.encode(member)));
    list(out, survey.replicas(), replica -> write(out, replica));
    list(
        out,
        survey.catalog(),
        entry -> out.key(entry.key()).bytes(Objects.requireNonNull(entry.value())));
    out.i64(survey.lastObjectId());
  }

  private static Survey survey(ByteSource in) {
    String cluster = new String(in.bytes(), StandardCharsets.UTF_8);
    NodeId node = new NodeId(in.i32());
    return new Survey(
        cluster,
        node,
        in.i32(),
        in.i64(),
        list(in, () -> DescriptorCodec.decodeNode(in.bytes())),
        list(in, () -> replica(in, node)),
        list(in, () -> new KeyValue(in.key(), in.bytes())),
        in.i64());
  }

  private static void write(ByteSink out, SurveyedReplica replica) {
    out.bytes(DescriptorCodec.encode(replica.descriptor())).i64(replica.replicaId());
    ConfigurationState members = replica.members();
    for (List<Long> ids :
        List.of(
            members.voters(),
            members.learners(),
            members.votersOutgoing(),
            members.learnersNext())) {
      list(out, ids, out::i64);
    }
    out.u8(members.autoLeave() ? 1 : 0);
    LogTail tail = replica.tail();
    out.i64(tail.lastTerm())
        .i64(tail.lastIndex())
        .i64(tail.usableIndex())
        .u8(tail.merges() ? 1 : 0);
    list(out, tail.members(), next -> out.bytes(DescriptorCodec.encode(next)));
    out.u8(replica.merging() ? 1 : 0).i64(replica.closed().value());
    list(
        out,
        replica.unfinished(),
        it -> {
          out.i64(it.id().begin().value()).key(it.anchor()).i64(it.at().value());
          list(out, it.writes(), out::span);
        });
  }

  private static SurveyedReplica replica(ByteSource in, NodeId node) {
    Supplier<RangeDescriptor> range = () -> DescriptorCodec.decodeRange(in.bytes());
    return new SurveyedReplica(
        node,
        range.get(),
        in.i64(),
        new ConfigurationState(
            list(in, in::i64),
            list(in, in::i64),
            list(in, in::i64),
            list(in, in::i64),
            in.u8() == 1),
        new LogTail(in.i64(), in.i64(), in.i64(), in.u8() == 1, list(in, range)),
        in.u8() == 1,
        in.timestamp(),
        list(
            in,
            () ->
                new UnfinishedTransaction(
                    new TransactionId(in.timestamp()),
                    in.key(),
                    in.timestamp(),
                    list(in, in::span))));
  }
}
