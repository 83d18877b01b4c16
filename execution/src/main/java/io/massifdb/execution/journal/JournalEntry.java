package io.massifdb.execution.journal;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.DescriptorCodec;
import io.massifdb.execution.proto.JournalProto;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.List;

/// A part of what a transaction did to one published table. Entries are ordinary writes of the
/// transaction, so they commit and roll back with its rows.
///
/// @param descriptors those that decide how the table is published, where the transaction had
///   changed them by then. No committed catalog shows the states within a transaction
/// @param earlierDescriptors the same before a [Kind#REWRITE]
public record JournalEntry(
    Kind kind,
    List<RowChange> changes,
    List<Descriptor> descriptors,
    List<Descriptor> earlierDescriptors) {

  /// The names are those of `journal.proto`.
  public enum Kind {
    /// Changes in an order in which a consumer can apply them.
    ROWS,
    /// The table was emptied, together with the other tables of the step.
    TRUNCATE,
    /// The rows whose values an ALTER TABLE changed, in no particular order.
    REWRITE,
    /// An ALTER TABLE changed a table without a replica identity. All its rows follow.
    RELOAD,
    /// RESTORE created the table. Its rows are not in the journal.
    RESTORE
  }

  public static JournalEntry of(Kind kind, List<Descriptor> descriptors) {
    return new JournalEntry(kind, List.of(), descriptors, List.of());
  }

  JournalEntry with(List<RowChange> rows) {
    return new JournalEntry(kind, rows, descriptors, earlierDescriptors);
  }

  byte[] encode() {
    var entry =
        JournalProto.JournalEntry.newBuilder()
            .setKind(JournalProto.JournalEntry.Kind.valueOf(kind.name()));
    for (RowChange change : changes) {
      var stored = JournalProto.JournalEntry.Change.newBuilder().setUpdate(change.update());
      if (change.before() != null) {
        stored.setBefore(encode(change.before()));
      }
      if (change.after() != null) {
        stored.setAfter(encode(change.after()));
      }
      entry.addChanges(stored);
    }
    descriptors.forEach(it -> entry.addDescriptors(encode(it)));
    earlierDescriptors.forEach(it -> entry.addEarlierDescriptors(encode(it)));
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
          Kind.valueOf(entry.getKind().name()),
          Each.map(
              entry.getChangesList(),
              it ->
                  new RowChange(
                      it.hasBefore() ? decode(it.getBefore()) : null,
                      it.hasAfter() ? decode(it.getAfter()) : null,
                      it.getUpdate())),
          decode(entry.getDescriptorsList()),
          decode(entry.getEarlierDescriptorsList()));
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
