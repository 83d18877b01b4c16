package io.massifdb.execution.vectorindex;

import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.planner.plan.Locking;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The entry that names the tree of a vector index. Every change of the tree also writes the head,
/// so its lock orders them.
///
/// @param nextCell the lowest id that no cell has had
/// @param revision counts the changes
/// @param rows the entries in all leaves
/// @param cells the number of cells on each level below the root, the leaves first
public record TreeHead(
    long generation, long root, long nextCell, long revision, long rows, List<Long> cells) {
  public TreeHead {
    cells = List.copyOf(cells);
  }

  /// Returns null if the index has no tree yet.
  public static @Nullable TreeHead read(DataAccess data, VectorLayout layout, Locking locking) {
    byte[] stored = data.reads().read(List.of(layout.keys().head()), Specs.read(locking)).value();
    if (stored == null) {
      return null;
    }
    ByteReader in = new ByteReader(stored);
    return new TreeHead(
        in.readVarint(),
        in.readVarint(),
        in.readVarint(),
        in.readVarint(),
        in.readVarint(),
        in.readList(in::readVarint));
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter(32);
    List.of(generation, root, nextCell, revision, rows).forEach(out::writeVarint);
    out.writeList(cells, out::writeVarint);
    return out.toBytes();
  }

  /// The level of the root. Leaves have level 0.
  public int height() {
    return cells.size();
  }

  /// Returns the stored form of a cell's id or size.
  public static byte[] stored(long number) {
    ByteWriter out = new ByteWriter(8);
    out.writeVarint(number);
    return out.toBytes();
  }

  public static long number(byte[] stored) {
    return new ByteReader(stored).readVarint();
  }
}
