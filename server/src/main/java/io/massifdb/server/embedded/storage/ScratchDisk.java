package io.massifdb.server.embedded.storage;

import io.massifdb.kvapi.seam.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A disk whose names exist in this process only, so syncing has nothing to do. Thread-safe.
final class ScratchDisk implements Disk, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScratchDisk.class);

  private final NavigableMap<String, ScratchFile> files = new ConcurrentSkipListMap<>();

  @Override
  public AppendFile create(String name, long preallocateBytes) throws IOException {
    ScratchFile file = new ScratchFile();
    file.resize(preallocateBytes);
    discard(files.put(name, file));
    return new Opened(file);
  }

  @Override
  public AppendFile open(String name) throws IOException {
    return new Opened(file(name));
  }

  private ScratchFile file(String name) throws NoSuchFileException {
    ScratchFile file = files.get(name);
    if (file == null) {
      throw new NoSuchFileException(name);
    }
    return file;
  }

  @Override
  public boolean exists(String name) {
    return files.containsKey(name) || !list(name).isEmpty();
  }

  @Override
  public byte[] read(String name) throws IOException {
    return read(name, 0, Integer.MAX_VALUE);
  }

  @Override
  public byte[] read(String name, long offset, int length) throws IOException {
    return file(name).read(offset, length);
  }

  @Override
  public long size(String name) throws IOException {
    return file(name).size();
  }

  @Override
  public List<String> list(String directory) {
    String prefix = directory.isEmpty() ? "" : directory + "/";
    return files.tailMap(prefix).keySet().stream()
        .takeWhile(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()).split("/", 2)[0])
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public void delete(String name) throws IOException {
    discard(files.remove(name));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    ScratchFile replaced = files.put(to, file(from));
    files.remove(from);
    discard(replaced);
  }

  private static void discard(@Nullable ScratchFile file) throws IOException {
    if (file != null) {
      file.delete();
    }
  }

  @Override
  public void syncDirectory(String directory) {}

  @Override
  public void createDirectories(String directory) {}

  @Override
  public void close() {
    for (String name : files.keySet()) {
      try {
        delete(name);
      } catch (IOException e) {
        LOG.warn("cannot delete the temporary file for {}", name, e);
      }
    }
  }

  private record Opened(ScratchFile file) implements AppendFile {
    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      file.write(position, bytes);
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      return file.read(position, length);
    }

    @Override
    public void sync() {}

    @Override
    public void truncate(long size) throws IOException {
      file.resize(Math.min(size, file.size()));
    }

    @Override
    public void close() {}
  }
}
