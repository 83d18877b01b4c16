package io.massifdb.sqlengine.state.contention;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.sqlengine.state.peers.Wire;
import io.massifdb.systemcatalog.state.Activity.Party;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Encodes blocker hints, the statements that they resolve to, and incidents, for transfer between
/// nodes.
final class ContentionCodec {
  private ContentionCodec() {}

  static byte[] encodeHints(List<BlockerHint> hints) {
    return Wire.bytes(out -> Wire.writeList(hints, out, ContentionCodec::write));
  }

  static List<BlockerHint> decodeHints(byte[] bytes) {
    return Wire.read(bytes, in -> Wire.readList(in, ContentionCodec::readHint));
  }

  static byte[] encodeFound(Map<Integer, BlockerHint.Found> found) {
    return Wire.bytes(out ->
        Wire.writeList(
            found.entrySet(),
            out,
            (entry, _) -> {
              out.writeInt(entry.getKey());
              write(entry.getValue().party(), out);
              out.writeLong(entry.getValue().objectId());
              out.writeLong(entry.getValue().atMillis());
            }));
  }

  static int countFound(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getInt();
  }

  static Map<Integer, BlockerHint.Found> decodeFound(byte[] bytes) {
    return Wire.read(
        bytes,
        in -> {
          Map<Integer, BlockerHint.Found> found = new TreeMap<>();
          for (int left = in.readInt(); left > 0; left--) {
            found.put(
                in.readInt(), new BlockerHint.Found(readParty(in), in.readLong(), in.readLong()));
          }
          return found;
        });
  }

  static byte[] encodeIncidents(List<Incident> incidents) {
    return Wire.bytes(out -> Wire.writeList(incidents, out, ContentionCodec::write));
  }

  static List<Incident> decodeIncidents(byte[] bytes) {
    return Wire.read(bytes, in -> Wire.readList(in, ContentionCodec::readIncident));
  }

  private static void write(Incident incident, DataOutputStream out) throws IOException {
    out.writeLong(incident.atMillis());
    out.writeUTF(incident.kind().name());
    out.writeBoolean(incident.retried());
    out.writeLong(incident.waitNanos());
    Wire.writeNullable(incident.key(), out, Wire::writeKey);
    out.writeLong(incident.objectId());
    write(incident.party(), out);
    Wire.<BlockerHint>writeNullable(incident.hint(), out, ContentionCodec::write);
    Wire.<Party>writeNullable(incident.other(), out, ContentionCodec::write);
  }

  private static Incident readIncident(DataInputStream in) throws IOException {
    return new Incident(
        in.readLong(),
        Incident.Kind.valueOf(in.readUTF()),
        in.readBoolean(),
        in.readLong(),
        in.readBoolean() ? Wire.readKey(in) : null,
        in.readLong(),
        readParty(in),
        in.readBoolean() ? readHint(in) : null,
        in.readBoolean() ? readParty(in) : null);
  }

  private static void write(BlockerHint hint, DataOutputStream out) throws IOException {
    out.writeBoolean(hint instanceof BlockerHint.Row);
    switch (hint) {
      case BlockerHint.Row(TransactionId transaction, Key key, BlockerHint.Act act) -> {
        Wire.writeTransaction(transaction, out);
        Wire.writeKey(key, out);
        out.writeUTF(act.name());
      }
      case BlockerHint.Ddl(List<Long> objects, long sinceMillis) -> {
        Wire.writeList(objects, out, (id, _) -> out.writeLong(id));
        out.writeLong(sinceMillis);
      }
    }
  }

  private static BlockerHint readHint(DataInputStream in) throws IOException {
    return in.readBoolean()
        ? new BlockerHint.Row(
            Wire.readTransaction(in), Wire.readKey(in), BlockerHint.Act.valueOf(in.readUTF()))
        : new BlockerHint.Ddl(Wire.readList(in, DataInputStream::readLong), in.readLong());
  }

  private static void write(Party party, DataOutputStream out) throws IOException {
    out.writeInt(party.pid());
    out.writeUTF(party.user());
    out.writeUTF(party.statement());
  }

  private static Party readParty(DataInputStream in) throws IOException {
    return new Party(in.readInt(), in.readUTF(), in.readUTF());
  }
}
