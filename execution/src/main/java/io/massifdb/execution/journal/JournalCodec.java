package io.massifdb.execution.journal;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.execution.proto.JournalProto;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.List;

/// Encodes a [JournalEntry] as the message of that name in `journal.proto`.
final class JournalCodec {
  private JournalCodec() {}

  static byte[] encode(JournalEntry source) {
    var entry =
        JournalProto.JournalEntry.newBuilder()
            .setKind(JournalProto.JournalEntry.Kind.valueOf(source.kind().name()))
            .setCascade(source.options().cascade())
            .setRestartIdentity(source.options().restartIdentity())
            .addAllWithheldFrom(source.withheldFrom());
    for (RowChange change : source.changes()) {
      var stored = JournalProto.JournalEntry.Change.newBuilder().setUpdate(change.update());
      if (change.before() != null) {
        stored.setBefore(encode(change.before()));
      }
      if (change.after() != null) {
        stored.setAfter(encode(change.after()));
      }
      entry.addChanges(stored);
    }
    source.descriptors().forEach(it -> entry.addDescriptors(encode(it)));
    return entry.build().toByteArray();
  }

  private static ByteString encode(Descriptor descriptor) {
    return ByteString.copyFrom(DescriptorCodec.encode(descriptor));
  }

  private static JournalProto.JournalEntry.Row encode(KeyValue row) {
    return JournalProto.JournalEntry.Row.newBuilder()
        .setKey(ByteString.copyFrom(row.key().bytes()))
        .setValue(ByteString.copyFrom(requireNonNull(row.value())))
        .build();
  }

  static JournalEntry decode(byte[] bytes) {
    try {
      var entry = JournalProto.JournalEntry.parseFrom(bytes);
      return new JournalEntry(
          JournalEntry.Kind.valueOf(entry.getKind().name()),
          Each.map(
              entry.getChangesList(),
              it ->
                  new RowChange(
                      it.hasBefore() ? decode(it.getBefore()) : null,
                      it.hasAfter() ? decode(it.getAfter()) : null,
                      it.getUpdate())),
          decode(entry.getDescriptorsList()),
          new JournalEntry.TruncateOptions(entry.getCascade(), entry.getRestartIdentity()),
          entry.getWithheldFromList());
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError("a journal entry is damaged", e);
    }
  }

  private static List<Descriptor> decode(List<ByteString> descriptors) {
    return Each.map(descriptors, it -> DescriptorCodec.decode(it.toByteArray()));
  }

  private static KeyValue decode(JournalProto.JournalEntry.Row row) {
    return new KeyValue(new Key(row.getKey().toByteArray()), row.getValue().toByteArray());
  }
}
