package io.massifdb.rangestore.log;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.raft.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads log entries, from disk if they are no longer cached. Nearby entries are read in one call,
/// because each call opens a file, and a follower that catches up asks for thousands of small
/// entries while the log writer waits for the same lock.
final class EntryReader {
  private static final int AT_ONCE_BYTES = 256 << 10;

  private final Disk disk;
  private final List<Slot> slots;
  private @Nullable Segment segment;
  private int begin;
  private byte[] bytes = {};

  EntryReader(Disk disk, List<Slot> slots) {
    this.disk = disk;
    this.slots = slots;
  }

  List<Entry> read() throws IOException {
    List<Entry> entries = new ArrayList<>(slots.size());
    for (int i = 0; i < slots.size(); i++) {
      Entry cached = slots.get(i).cached;
      entries.add(cached == null ? load(i) : cached);
    }
    return entries;
  }

  private Entry load(int place) throws IOException {
    Slot slot = slots.get(place);
    if (!isRead(slot)) {
      int end = endOfNeighbours(place);
      segment = slot.segment;
      begin = slot.offset;
      bytes = disk.read(slot.segment.name, begin, end - begin);
    }
    LogRecord record = LogRecordCodec.decode(bytes, slot.offset - begin, slot.segment.number);
    Entry entry =
        switch (record) {
          case LogRecord.Append append -> append.entry();
          case LogRecord.Rewrite rewrite -> rewrite.entry();
          case null, default -> null;
        };
    if (entry == null || entry.index() != slot.index || entry.term() != slot.term) {
      throw new LogCorruption(
          "the Raft log is damaged in %s at byte %d".formatted(slot.segment.name, slot.offset));
    }
    return entry;
  }

  private boolean isRead(Slot slot) {
    return slot.segment == segment
        && slot.offset >= begin
        && slot.offset + slot.sizeBytes <= begin + bytes.length;
  }

  /// Returns the end offset of the last following slot that one read can include.
  private int endOfNeighbours(int place) {
    Slot first = slots.get(place);
    int end = first.offset + first.sizeBytes;
    for (Slot next : slots.subList(place + 1, slots.size())) {
      int nextEnd = next.offset + next.sizeBytes;
      boolean near =
          next.segment == first.segment
              && next.cached == null
              && next.offset >= end
              && nextEnd - first.offset <= AT_ONCE_BYTES;
      if (!near) {
        break;
      }
      end = nextEnd;
    }
    return end;
  }
}
