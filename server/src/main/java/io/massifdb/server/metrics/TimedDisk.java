package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.rangestore.Store;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/// Measures the writes and syncs of the Raft log, for which every commit waits.
public final class TimedDisk implements Disk {
  private final Disk disk;
  private final Clock clock;
  private final LongConsumer syncs;
  private final LongAdder written = new LongAdder();

  public TimedDisk(Disk disk, Clock clock, Metrics metrics) {
    this.disk = disk;
    this.clock = clock;
    this.syncs =
        metrics.timer(
            "massif_raft_log_sync_seconds",
            "Time of one sync of the Raft log, which serves all groups");
    metrics.counter(
        "massif_raft_log_written_bytes_total", "Bytes written to the Raft log", written::sum);
  }

  @Override
  public AppendFile create(String name, long preallocateBytes) throws IOException {
    return timedIfLog(name, disk.create(name, preallocateBytes));
  }

  @Override
  public AppendFile open(String name) throws IOException {
    return timedIfLog(name, disk.open(name));
  }

  @Override
  public AppendFile recycle(String from, String to) throws IOException {
    return timedIfLog(to, disk.recycle(from, to));
  }

  private AppendFile timedIfLog(String name, AppendFile file) {
    return name.startsWith(Store.LOG_DIRECTORY + "/") ? new TimedFile(file) : file;
  }

  @Override
  public boolean exists(String name) throws IOException {
    return disk.exists(name);
  }

  @Override
  public byte[] read(String name) throws IOException {
    return disk.read(name);
  }

  @Override
  public byte[] read(String name, long offset, int length) throws IOException {
    return disk.read(name, offset, length);
  }

  @Override
  public long size(String name) throws IOException {
    return disk.size(name);
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public void delete(String name) throws IOException {
    disk.delete(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    disk.rename(from, to);
  }

  @Override
  public void syncDirectory(String directory) throws IOException {
    disk.syncDirectory(directory);
  }

  @Override
  public void createDirectories(String directory) throws IOException {
    disk.createDirectories(directory);
  }

  @Override
  public Optional<Space> space() throws IOException {
    return disk.space();
  }

  @Override
  public OptionalLong usedBytes() throws IOException {
    return disk.usedBytes();
  }

  private final class TimedFile implements AppendFile {
    private final AppendFile file;

    TimedFile(AppendFile file) {
      this.file = file;
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      written.add(bytes.remaining());
      file.write(position, bytes);
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      return file.read(position, length);
    }

    @Override
    public void sync() throws IOException {
      long started = clock.monotonicNanos();
      file.sync();
      syncs.accept(clock.monotonicNanos() - started);
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
