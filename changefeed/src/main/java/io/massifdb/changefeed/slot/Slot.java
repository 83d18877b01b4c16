package io.massifdb.changefeed.slot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.systemcatalog.state.SlotStatus;
import org.jspecify.annotations.Nullable;

/// A slot's entry in the system range. docs/internals/formats/replication.md describes its
/// encoding.
///
/// @param id its creation timestamp, which distinguishes it from an earlier slot of the same name
/// @param holder null while no session holds it
record Slot(
    String name,
    long id,
    long databaseId,
    boolean temporary,
    SlotPosition position,
    @Nullable Holder holder) {
  static final Key PREFIX = Key.of(0x01, 0xA8);
  static final String HOLD_PREFIX = "slot ";

  private static final int ENCODING = 1;

  /// @param token the timestamp at which the session took the slot
  /// @param expiresMillis by the oracle's clock
  record Holder(
      long token, int processId, long expiresMillis, SlotStatus.@Nullable Sender sender) {}

  static Key key(String name) {
    return Keys.append(PREFIX, name.getBytes(UTF_8));
  }

  /// The name of its hold on history, which is also that hold's owner.
  String holdName() {
    return HOLD_PREFIX + name + " " + id;
  }

  /// Returns the holder, or null if there is none or its lease has expired.
  @Nullable Holder holderAt(Timestamp now) {
    return holder != null && now.millis() < holder.expiresMillis() ? holder : null;
  }

  /// A temporary slot ends with its session.
  boolean isAbandonedAt(Timestamp now) {
    return temporary && holderAt(now) == null;
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter(128);
    out.writeByte(ENCODING);
    out.writeString(name);
    out.writeLong(id);
    out.writeLong(databaseId);
    out.writeByte(temporary ? 1 : 0);
    out.writeLong(position.confirmedLsn());
    out.writeLong(position.quietLsn());
    out.writeString(position.quietFor());
    if (holder != null) {
      out.writeLong(holder.token());
      out.writeInt(holder.processId());
      out.writeLong(holder.expiresMillis());
      SlotStatus.Sender sender = holder.sender();
      if (sender != null) {
        out.writeByte(sender.caughtUp() ? 1 : 0);
        out.writeLong(sender.sentLsn());
        out.writeLong(sender.writeLsn());
        out.writeLong(sender.flushLsn());
        out.writeLong(sender.replayLsn());
        out.writeLong(sender.replyMicros());
      }
    }
    return out.toBytes();
  }

  static Slot decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    if (in.readByte() != ENCODING) {
      throw ByteReader.corrupted();
    }
    return new Slot(
        in.readString(),
        in.readLong(),
        in.readLong(),
        in.readByte() == 1,
        new SlotPosition(in.readLong(), in.readLong(), in.readString()),
        in.atEnd() ? null : new Holder(in.readLong(), in.readInt(), in.readLong(), sender(in)));
  }

  private static SlotStatus.@Nullable Sender sender(ByteReader in) {
    return in.atEnd()
        ? null
        : new SlotStatus.Sender(
            in.readByte() == 1,
            in.readLong(),
            in.readLong(),
            in.readLong(),
            in.readLong(),
            in.readLong());
  }
}
