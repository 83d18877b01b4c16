package io.massifdb.rangestore.check;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.rangestore.state.StatePin;
import io.massifdb.rangestore.state.StoredRange;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Hashes the state that all replicas of a range must share: every span that a snapshot carries,
/// except the entry of the last command, whose statistics depend on the release that applied it.
/// Confined to one thread.
final class StateDigest {
  private static final int PAUSE_BYTES = 256 << 10;

  private final MessageDigest digest = sha256();
  private final ByteBuffer lengths = ByteBuffer.allocate(9);
  private final Clock clock;
  private final long bytesPerSecond;
  private final BooleanSupplier wanted;
  private long bytes;
  private long pausedAtBytes;
  private long resumedNanos;

  StateDigest(Clock clock, long bytesPerSecond, BooleanSupplier wanted) {
    this.clock = clock;
    this.bytesPerSecond = bytesPerSecond;
    this.wanted = wanted;
    this.resumedNanos = clock.monotonicNanos();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  /// Returns empty if the computation was cancelled.
  Optional<Checksum> of(StoredRange range, StatePin.Pinned state) throws InterruptedException {
    RangeId id = range.descriptor().id();
    digest.update(range.canonicalBytes());
    for (EngineSpan span : LocalKeys.spansOf(range.descriptor())) {
      Key first = new Key(span.lower());
      boolean skipped =
          first.equals(LocalKeys.rangeState(id)) || first.equals(LocalKeys.lastCommand(id));
      if (!skipped && !add(state.snapshot(), span)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        new Checksum(state.index(), HexFormat.of().formatHex(digest.digest()), bytes));
  }

  private boolean add(EngineReader engine, EngineSpan span) throws InterruptedException {
    try (EngineIterator it = engine.iterator(span.family(), span.lower(), span.upper())) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        byte[] key = it.key();
        byte[] value = it.value();
        lengths.clear().put((byte) span.family().id()).putInt(key.length).putInt(value.length);
        digest.update(lengths.array());
        digest.update(key);
        digest.update(value);
        bytes += key.length + value.length;
        Work.giveWay();
        if (bytes - pausedAtBytes >= PAUSE_BYTES && !pause()) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean pause() throws InterruptedException {
    long dueNanos = (long) ((bytes - pausedAtBytes) * 1e9 / bytesPerSecond);
    long earlyNanos = dueNanos - (clock.monotonicNanos() - resumedNanos);
    if (earlyNanos > 0) {
      clock.sleep(Duration.ofNanos(earlyNanos));
    }
    pausedAtBytes = bytes;
    resumedNanos = clock.monotonicNanos();
    return wanted.getAsBoolean();
  }
}
