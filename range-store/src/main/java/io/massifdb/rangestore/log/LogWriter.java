package io.massifdb.rangestore.log;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Manages the log's segment files and appends batches to the last one.
final class LogWriter {
  static final String SPARE = "spare-";

  private static final int RECYCLED_BYTES_FACTOR = 2;

  /// A new segment takes at most this part of the available space.
  private static final int ROOM_PART = 8;

  /// However little space there is, a new segment has this part of the usual size.
  private static final int SMALLEST_PART = 64;

  private final Disk disk;
  private final String directory;
  private final LogSettings settings;
  private final Deque<Segment> segments;
  private final Deque<String> spares = new ArrayDeque<>();
  private long lastBatch;
  private long spareNumber;
  private Disk.@Nullable AppendFile file;
  private ByteBuffer buffer = ByteBuffer.allocate(64 << 10);

  LogWriter(Disk disk, String directory, LogSettings settings, List<Segment> found, long lastBatch)
      throws IOException {
    this.disk = disk;
    this.directory = directory;
    this.settings = settings;
    this.segments = new ArrayDeque<>(found);
    this.lastBatch = lastBatch;
    for (String name : disk.list(directory)) {
      if (name.startsWith(SPARE)) {
        disk.delete(directory + "/" + name);
      }
    }
  }

  Segment active() {
    return segments.getLast();
  }

  /// Returns the approximate size, without spare files and preallocated space.
  long bytes() {
    long bytes = 0;
    for (Segment segment : segments) {
      bytes += segment.end;
    }
    return bytes;
  }

  /// Durably seals the previous run's last segment after its last valid record. An existing seal is
  /// synced too, because a killed process may have left it in the page cache.
  void sealRecoveredSegment(boolean sealed) throws IOException {
    if (segments.isEmpty()) {
      return;
    }
    file = disk.open(active().name);
    if (sealed) {
      open().sync();
      open().close();
      file = null;
    } else {
      seal();
    }
  }

  /// Whether a batch of that many bytes should begin a new segment.
  boolean isFull(int bytes) {
    return active().end + bytes > limitOf(active()) && active().end > SegmentHeader.BYTES;
  }

  private long limitOf(Segment segment) {
    return Math.min(segment.limitBytes, settings.segmentBytes());
  }

  /// Seals the active segment. The seal is durable before the next segment is started.
  void seal() throws IOException {
    buffer.clear();
    LogRecordCodec.encode(new LogRecord.Seal(), active().number, buffer);
    flush();
    open().close();
    file = null;
  }

  /// Starts a segment with the states of all groups. Its header is synced first, so a valid batch
  /// after a damaged header means corruption and not a torn write.
  void roll(List<LogRecord> checkpoint) throws IOException {
    Segment segment =
        new Segment(segments.isEmpty() ? 0 : segments.getLast().number + 1, directory);
    String spare = spares.pollFirst();
    if (spare == null) {
      long available = disk.space().map(Disk.Space::availableBytes).orElse(Long.MAX_VALUE);
      segment.limitBytes = Math.max(available / ROOM_PART, settings.segmentBytes() / SMALLEST_PART);
      file = disk.create(segment.name, limitOf(segment));
    } else {
      file = disk.recycle(spare, segment.name);
    }
    segments.addLast(segment);
    buffer.clear();
    SegmentHeader.encode(segment.number, buffer);
    flush();
    disk.syncDirectory(directory);
    write(checkpoint);
  }

  /// Writes and syncs one batch, and returns the offset of each record.
  int[] write(List<LogRecord> records) throws IOException {
    Segment segment = active();
    int[] offsets = new int[records.size()];
    buffer.clear();
    put(new LogRecord.BatchStart(++lastBatch), segment);
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = segment.end + buffer.position();
      put(records.get(i), segment);
    }
    flush();
    return offsets;
  }

  private void put(LogRecord record, Segment segment) {
    int size = LogRecordCodec.sizeBytes(record);
    if (buffer.remaining() < size) {
      int capacity = Math.max(buffer.capacity() * 2, buffer.position() + size);
      buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
    }
    LogRecordCodec.encode(record, segment.number, buffer);
  }

  private void flush() throws IOException {
    Segment segment = active();
    int bytes = buffer.flip().remaining();
    open().write(segment.end, buffer);
    open().sync();
    segment.end += bytes;
    if (buffer.capacity() > RECYCLED_BYTES_FACTOR * settings.gatherBytes()) {
      buffer = ByteBuffer.allocate(64 << 10);
    }
  }

  private Disk.AppendFile open() {
    if (file == null) {
      throw new AssertionError("no open segment");
    }
    return file;
  }

  /// The oldest segment, if it should be emptied by copying what is live.
  @Nullable Segment segmentToCopyForward() {
    Segment oldest = segments.getFirst();
    boolean few = oldest.liveBytes > 0 && oldest.liveBytes < limitOf(oldest) / 4;
    return segments.size() > settings.segmentsKept() && few ? oldest : null;
  }

  /// Removes and returns the oldest segments, stopping at the first that has live entries.
  List<Segment> takeDead() {
    List<Segment> dead = new ArrayList<>();
    while (segments.size() > 1 && segments.getFirst().liveBytes == 0) {
      dead.add(segments.removeFirst());
    }
    return dead;
  }

  /// Deletes a dead segment, or keeps its file for reuse if that has the full size.
  void discard(Segment dead) throws IOException {
    if (spares.size() < settings.spareSegments()
        && disk.size(dead.name) >= Math.max(dead.end, settings.segmentBytes())) {
      String spare = directory + "/" + SPARE + spareNumber++;
      disk.rename(dead.name, spare);
      spares.addLast(spare);
    } else {
      disk.delete(dead.name);
    }
    disk.syncDirectory(directory); // else a crash might bring back one segment and not the next
  }

  /// Seals the last segment, so that damage after a clean shutdown is not mistaken for a torn
  /// write.
  void close() throws IOException {
    if (file != null) {
      seal();
    }
  }
}
