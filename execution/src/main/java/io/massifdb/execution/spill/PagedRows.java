package io.massifdb.execution.spill;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Footprint;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Any number of rows that are appended and read by their numbers, in any order. Once they outgrow
/// a page, memory holds only the newest rows and the page that was read last. Confined to one
/// thread.
public final class PagedRows implements AutoCloseable {
  private static final long PAGE_BYTES = 256 << 10;
  private static final long ROW_BYTES = 24;

  /// An open file is charged as one page of memory, which also bounds the number of open files.
  private static final long FILE_BYTES = PAGE_BYTES;

  private final List<SqlType> types;
  private final MemoryAccount memory;
  private final SpillSpace space;
  private final List<@Nullable Object[]> newest = new ArrayList<>();

  /// The position of each page in the file, by the number of its first row.
  private final TreeMap<Long, Long> pages = new TreeMap<>();

  private @Nullable SpillFile file;
  private long firstNewest;
  private long newestBytes;
  private @Nullable Batch page;
  private long firstOfPage;
  private long pageBytes;

  public PagedRows(List<SqlType> types, MemoryAccount memory, SpillSpace space) {
    this.types = types;
    this.memory = memory;
    this.space = space;
  }

  /// Returns how many rows were appended, including discarded ones.
  public long size() {
    return firstNewest + newest.size();
  }

  /// The memory of the rows that are not on disk.
  public long newestBytes() {
    return newestBytes;
  }

  public void append(@Nullable Object[] row) {
    if (newestBytes >= PAGE_BYTES) {
      writePage();
    }
    long bytes = ROW_BYTES + Footprint.ofEach(Arrays.asList(row));
    memory.reserve(bytes);
    newestBytes += bytes;
    newest.add(row);
  }

  private void writePage() {
    SpillFile target = file != null ? file : createFile();
    BatchBuilder rows = new BatchBuilder(types);
    newest.forEach(rows::appendDatums);
    long position = target.bytes();
    target.append(rows.take());
    pages.put(firstNewest, position);
    discardNewest();
  }

  private SpillFile createFile() {
    SpillFile created = space.create(types);
    try {
      // Without a buffer, each page can be read as soon as it is appended.
      created.finish();
      memory.reserve(FILE_BYTES);
    } catch (RuntimeException e) {
      created.close();
      throw e;
    }
    file = created;
    return created;
  }

  /// Drops the rows that are not on disk, for a reader that never goes back.
  public void discardNewest() {
    firstNewest += newest.size();
    newest.clear();
    memory.release(newestBytes);
    newestBytes = 0;
  }

  /// @param number from 0
  public @Nullable Object[] get(long number) {
    if (number >= firstNewest) {
      return newest.get((int) (number - firstNewest));
    }
    Batch found = page;
    if (found == null || number < firstOfPage || number >= firstOfPage + found.size()) {
      Map.Entry<Long, Long> entry = Objects.requireNonNull(pages.floorEntry(number));
      releasePage();
      found = Objects.requireNonNull(file).read(entry.getValue());
      long bytes = found.memoryBytes();
      memory.reserve(bytes);
      pageBytes = bytes;
      page = found;
      firstOfPage = entry.getKey();
    }
    @Nullable Object[] row = new @Nullable Object[types.size()];
    for (int column = 0; column < row.length; column++) {
      row[column] = found.get((int) (number - firstOfPage), column);
    }
    return row;
  }

  private void releasePage() {
    memory.release(pageBytes);
    pageBytes = 0;
    page = null;
  }

  @Override
  public void close() {
    discardNewest();
    releasePage();
    firstNewest = 0;
    pages.clear();
    SpillFile open = file;
    file = null;
    if (open != null) {
      memory.release(FILE_BYTES);
      open.close();
    }
  }
}
