package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// A unit of restore work: a span of a backup's keys, and all files of the chain that have keys in
/// it.
///
/// @param files in the order of their first keys
public record Piece(KeySpan span, List<DataFile> files) {
  /// The minimum weight of a file. Fetching one takes about as long as reading 1/64 of a piece.
  private static final long FILE_WEIGHT_MIN = 256 << 10;

  /// Cuts the files into pieces of about `bytes`, at the first keys of files. A file that straddles
  /// a cut is read on both sides, so a cut is postponed while such files make up more than half of
  /// the piece.
  ///
  /// @param wanted ascending spans; a file with no key in them is left out
  public static List<Piece> cut(List<DataFile> files, List<KeySpan> wanted, long bytes) {
    NavigableMap<Key, KeySpan> byStart = new TreeMap<>();
    wanted.forEach(span -> byStart.put(span.start(), span));
    List<DataFile> needed = new ArrayList<>();
    for (DataFile file : files) {
      Map.Entry<Key, KeySpan> last = byStart.floorEntry(file.last());
      if (last != null && last.getValue().overlaps(file.span())) {
        needed.add(file);
      }
    }
    needed.sort(Comparator.comparing(DataFile::first).thenComparing(DataFile::name));

    List<Piece> pieces = new ArrayList<>();
    List<DataFile> open = new ArrayList<>();
    long weight = 0;
    Key start = needed.isEmpty() ? Key.MIN : needed.getFirst().first();
    for (DataFile file : needed) {
      if (weight >= bytes && start.compareTo(file.first()) < 0) {
        List<DataFile> across = Each.filter(open, it -> it.last().compareTo(file.first()) >= 0);
        if (2 * weight(across) <= weight) {
          pieces.add(new Piece(new KeySpan(start, file.first()), List.copyOf(open)));
          start = file.first();
          open = new ArrayList<>(across);
          weight = weight(across);
        }
      }
      open.add(file);
      weight += weight(List.of(file));
    }
    if (!open.isEmpty()) {
      Key last = Collections.max(Each.map(open, DataFile::last));
      pieces.add(new Piece(new KeySpan(start, last.next()), List.copyOf(open)));
    }
    return pieces;
  }

  static long weight(List<DataFile> files) {
    return files.stream().mapToLong(it -> Math.max(it.plainBytes(), FILE_WEIGHT_MIN)).sum();
  }

  /// Returns the files that start in this piece, which assigns each file to exactly one piece.
  public List<DataFile> ownFiles() {
    return Each.filter(files, it -> span.contains(it.first()));
  }
}
