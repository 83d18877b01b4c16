package io.massifdb.rangestore.erasures;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.encoding.LocalKeys;
import java.util.ArrayList;
import java.util.List;

/// A committed erasure: one entry of the family META that stands for a deletion of each of its rows
/// at the commit timestamp (ADR 0184). The spans of committed erasures are disjoint, and each lies
/// in one range.
///
/// ```
/// key:   0xFE, end of the span
/// value: format (1 byte, value 1), start of the span, C (8), B (8), S (8),
///        varint count, the spared keys
/// ```
public record Erasure(ErasedRows rows, Timestamp committedAt, TransactionId writer) {
  private static final int FORMAT = 1;

  public KeySpan span() {
    return rows.span();
  }

  public void writeTo(WriteBatch into) {
    ByteSink value =
        new ByteSink(64)
            .u8(FORMAT)
            .key(span().start())
            .i64(committedAt.value())
            .i64(writer.begin().value());
    rows.encode(value);
    into.put(Family.META, LocalKeys.erasure(span().end()).bytes(), value.toBytes());
  }

  /// No version of its rows may be left, or they would come back.
  public void removeBy(WriteBatch into) {
    into.delete(Family.META, LocalKeys.erasure(span().end()).bytes());
  }

  public static Erasure decode(byte[] engineKey, byte[] value) {
    ByteSource source = new ByteSource(value);
    int format = source.u8();
    if (format != FORMAT) {
      throw new AssertionError("erasure of unknown format " + format);
    }
    KeySpan span = new KeySpan(source.key(), LocalKeys.endOfErasure(engineKey));
    Timestamp committedAt = source.timestamp();
    TransactionId writer = new TransactionId(source.timestamp());
    return new Erasure(ErasedRows.decode(span, source), committedAt, writer);
  }

  /// Returns the first `countMax` erasures that reach into the span.
  public static List<Erasure> overlapping(EngineReader engine, KeySpan span, int countMax) {
    List<Erasure> found = new ArrayList<>();
    try (EngineIterator entries = endingIn(engine, new KeySpan(span.start(), Key.MAX))) {
      for (entries.seekToFirst(); entries.isValid() && found.size() < countMax; entries.next()) {
        Erasure erasure = decode(entries.key(), entries.value());
        if (!erasure.span().overlaps(span)) {
          break;
        }
        found.add(erasure);
      }
    }
    return found;
  }

  /// Returns an iterator over the entries of the erasures whose last keys lie in the span.
  static EngineIterator endingIn(EngineReader engine, KeySpan span) {
    KeySpan entries = LocalKeys.erasures(span);
    return engine.iterator(Family.META, entries.start().bytes(), entries.end().bytes());
  }

  /// Cuts the erasure that lies across a new boundary between ranges.
  public static void cutAt(Key boundary, EngineReader engine, WriteBatch into) {
    if (boundary.equals(Key.MAX)) {
      return;
    }
    for (Erasure across : overlapping(engine, KeySpan.of(boundary), 1)) {
      KeySpan left = across.span().before(boundary);
      if (left != null) {
        across.within(left).writeTo(into);
        across.within(new KeySpan(boundary, across.span().end())).writeTo(into);
      }
    }
  }

  private Erasure within(KeySpan part) {
    return new Erasure(rows.within(part), committedAt, writer);
  }
}
