package io.massifdb.cluster.holds;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.cluster.proto.StoredHold;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The entry of a [Hold] in the system range.
final class HoldCodec {
  static final Key PREFIX = Key.of(0x01, 0x80);

  private HoldCodec() {}

  static Key key(String name) {
    return Keys.append(PREFIX, (name + "\0").getBytes(StandardCharsets.UTF_8));
  }

  static byte[] encode(Hold hold) {
    StoredHold.Builder stored =
        StoredHold.newBuilder()
            .setName(hold.name())
            .setOwner(hold.owner())
            .setAt(hold.at().value())
            .setLost(hold.lost());
    for (KeySpan span : hold.spans()) {
      stored.addSpans(
          StoredHold.Span.newBuilder()
              .setStart(ByteString.copyFrom(span.start().bytes()))
              .setEnd(ByteString.copyFrom(span.end().bytes())));
    }
    HoldBound bound = hold.bound();
    if (bound.ageMax() != null) {
      stored.setAgeMaxMillis(Math.max(1, bound.ageMax().toMillis()));
    }
    if (bound.expiry() != null) {
      stored.setExpiry(bound.expiry().value());
    }
    return stored.build().toByteArray();
  }

  static Hold decode(byte[] bytes) {
    StoredHold stored;
    try {
      stored = StoredHold.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a hold cannot be read", e);
    }
    List<KeySpan> spans = new ArrayList<>();
    for (StoredHold.Span span : stored.getSpansList()) {
      spans.add(
          new KeySpan(
              new Key(span.getStart().toByteArray()), new Key(span.getEnd().toByteArray())));
    }
    HoldBound bound =
        new HoldBound(
            stored.hasAgeMaxMillis() ? Duration.ofMillis(stored.getAgeMaxMillis()) : null,
            stored.hasExpiry() ? new Timestamp(stored.getExpiry()) : null);
    return new Hold(
        stored.getName(),
        stored.getOwner(),
        spans,
        new Timestamp(stored.getAt()),
        bound,
        stored.getLost());
  }
}
