package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Cuts a span into pieces of about equal size without reading it. It halves the key space until
/// the engine's estimate of each part is small, and adds the parts up.
public final class SpanCuts {
  /// Rows that share a prefix of this length stay in one piece.
  private static final int KEY_BYTES = 32;

  private final Engine engine;
  private final KeySpan span;
  private final long pieceBytes;
  private final NavigableSet<Key> cuts = new TreeSet<>();
  private long sinceCut;

  /// The engine key at which the last search for a row ended.
  private byte[] searched = {};

  private SpanCuts(Engine engine, KeySpan span, long pieceBytes) {
    this.engine = engine;
    this.span = span;
    this.pieceBytes = pieceBytes;
  }

  /// Returns the first row of each piece after the first, in order. The list is empty for a small
  /// span.
  ///
  /// @param pieceBytes the stored, compressed size of a piece
  public static List<Key> of(Engine engine, KeySpan span, long pieceBytes) {
    if (engine.approximateBytes(Family.DATA, span.start().bytes(), span.end().bytes())
        <= pieceBytes) {
      return List.of();
    }
    SpanCuts search = new SpanCuts(engine, span, pieceBytes);
    search.visit(number(span.start()), number(span.end()));
    return List.copyOf(search.cuts.tailSet(span.start(), false));
  }

  private void visit(BigInteger from, BigInteger to) {
    long bytes = engine.approximateBytes(Family.DATA, key(from), key(to));
    BigInteger middle = from.add(to).shiftRight(1);
    if (bytes > pieceBytes / 2 && !middle.equals(from)) {
      visit(from, middle);
      visit(middle, to);
      return;
    }
    if (sinceCut > 0 && sinceCut + bytes > pieceBytes) {
      sinceCut = 0;
      cutAtFirstRow(key(from));
    }
    sinceCut += bytes;
  }

  private void cutAtFirstRow(byte[] from) {
    // The engine's estimates count its tombstones, so many pieces may lie before the next row.
    if (Arrays.compareUnsigned(from, searched) < 0) {
      return;
    }
    byte[] upper = VersionKey.upperBound(span.end());
    try (AllVersions versions = AllVersions.open(engine, from, upper)) {
      versions.seekToFirst();
      searched = versions.isValid() ? versions.key() : upper;
      Key row = versions.isValid() ? VersionKey.keyOf(searched) : null;
      if (row != null && span.contains(row)) {
        cuts.add(row);
      }
    }
  }

  private static BigInteger number(Key key) {
    return new BigInteger(1, Arrays.copyOf(key.bytes(), KEY_BYTES));
  }

  private static byte[] key(BigInteger number) {
    // The added bit keeps the leading zeros.
    return Arrays.copyOfRange(number.setBit(KEY_BYTES * Byte.SIZE).toByteArray(), 1, KEY_BYTES + 1);
  }
}
