package io.massifdb.sqllocks.lease;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/// The entries in the system range that say until when each node may use the catalog. An entry
/// names the oldest version that the node may use, and also covers every later one.
public final class NodeLeases {
  private static final Key LEASES = Key.of(0x01, 0x70);

  private final MetaEntries entries;

  /// One node's entry: 8 bytes of version, 8 bytes of expiry and the byte 1. A node of 0.2.0 would
  /// leave a node whose entry lacks that byte out of its lock queues.
  public record Entry(long version, Timestamp expiry) {
    byte[] encode() {
      return ByteBuffer.allocate(17).putLong(version).putLong(expiry.value()).put((byte) 1).array();
    }

    static Entry decode(byte[] bytes) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      return new Entry(buffer.getLong(), new Timestamp(buffer.getLong()));
    }

    public boolean isAlive(Timestamp now) {
      return now.isBefore(expiry);
    }
  }

  public NodeLeases(MetaEntries entries) {
    this.entries = entries;
  }

  public void write(NodeId node, Entry entry) {
    entries.put(
        Keys.append(LEASES, ByteBuffer.allocate(4).putInt(node.value()).array()), entry.encode());
  }

  public Map<NodeId, Entry> all() {
    Map<NodeId, Entry> all = new TreeMap<>();
    for (KeyValue pair : entries.scan(LEASES)) {
      byte[] value = pair.value();
      if (value != null) {
        byte[] key = pair.key().bytes();
        all.put(new NodeId(ByteBuffer.wrap(key, key.length - 4, 4).getInt()), Entry.decode(value));
      }
    }
    return all;
  }
}
