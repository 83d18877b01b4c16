package io.massifdb.expression.value;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// The elements of an array. Immutable. They are kept in chunks that changed copies share, so a
/// loop that fills an array element by element does not copy all of it at each turn.
public final class ElementList extends AbstractList<@Nullable Object> implements RandomAccess {
  private static final int CHUNK = 512;

  /// All but the last are full.
  private final @Nullable Object[][] chunks;

  private final int size;

  /// 0 until first requested; after that, modified copies keep theirs up to date. A race only
  /// computes it twice.
  private long footprint;

  private ElementList(@Nullable Object[][] chunks, int size) {
    this.chunks = chunks;
    this.size = size;
  }

  public static ElementList of(List<? extends @Nullable Object> values) {
    return values instanceof ElementList same
        ? same
        : new ElementList(new Object[0][], 0).plus(values);
  }

  @Override
  public @Nullable Object get(int index) {
    Objects.checkIndex(index, size);
    // Every loop over a large array passes here.
    LongLoop.turn(index);
    return chunks[index / CHUNK][index % CHUNK];
  }

  @Override
  public int size() {
    return size;
  }

  public long footprint() {
    if (footprint == 0) {
      footprint = Footprint.ofEach(this);
    }
    return footprint;
  }

  public ElementList with(int index, @Nullable Object value) {
    @Nullable Object[][] changed = chunks.clone();
    @Nullable Object[] chunk = chunks[index / CHUNK].clone();
    chunk[index % CHUNK] = value;
    changed[index / CHUNK] = chunk;
    ElementList copy = new ElementList(changed, size);
    copy.footprint =
        footprint == 0 ? 0 : footprint - Footprint.of(get(index)) + Footprint.of(value);
    return copy;
  }

  public ElementList plus(List<? extends @Nullable Object> more) {
    Headroom.requireObjects(more.size());
    Headroom.requireNext(size);
    int total = size + more.size();
    @Nullable Object[][] grown = Arrays.copyOf(chunks, Math.ceilDiv(total, CHUNK));
    for (int i = size / CHUNK; i < grown.length; i++) {
      int length = Math.min(CHUNK, total - i * CHUNK);
      grown[i] = i < chunks.length ? Arrays.copyOf(chunks[i], length) : new Object[length];
    }
    int index = size;
    for (Object value : more) {
      grown[index / CHUNK][index % CHUNK] = value;
      LongLoop.turn(index++);
    }
    ElementList longer = new ElementList(grown, total);
    longer.footprint = footprint == 0 ? 0 : footprint + Footprint.ofEach(more);
    return longer;
  }
}
