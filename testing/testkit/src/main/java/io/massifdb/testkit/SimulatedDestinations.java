package io.massifdb.testkit;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.DestinationUris;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.kvapi.archive.StoredFile;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Storage for backups in memory, with faults. It takes any URI and outlives the clusters that
/// share it. Thread-safe.
public final class SimulatedDestinations implements Destinations {
  public enum Operation {
    PUT,
    GET,
    LIST,
    DELETE
  }

  private final ConcurrentNavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
  private volatile BiConsumer<Operation, String> observer = (_, _) -> {};
  private volatile Duration latencyMax = Duration.ZERO;
  private volatile double failureRate;
  private volatile boolean down;

  /// Without latency and random failures.
  @Override
  public Destination open(String uri) {
    return new View(uri, null);
  }

  /// For one node, whose calls take time on its clock and fail at the set rate.
  public Destinations through(Clock clock, RandomSource random) {
    return uri -> new View(uri, new Caller(clock, random));
  }

  /// So many of the calls fail: half before they take effect, and half after.
  public void setFailureRate(double rate) {
    failureRate = rate;
  }

  public void setLatency(Duration max) {
    latencyMax = max;
  }

  /// While it is down, every call fails without effect.
  public void setDown(boolean isDown) {
    down = isDown;
  }

  /// Runs before each call with the name of its file or folder, and may block or throw.
  public void beforeEach(BiConsumer<Operation, String> action) {
    observer = action;
  }

  public void flipBit(String uri, String name, long bit) {
    byte[] bytes = existing(uri, name).clone();
    bytes[Math.floorMod(bit >> 3, bytes.length)] ^= (byte) (1 << (bit & 7));
    files.put(top(uri) + name, bytes);
  }

  public void truncate(String uri, String name, int bytes) {
    files.put(top(uri) + name, Arrays.copyOf(existing(uri, name), bytes));
  }

  private byte[] existing(String uri, String name) {
    return Objects.requireNonNull(files.get(top(uri) + name), name);
  }

  private static String top(String uri) {
    return uri.replaceFirst("/*(\\?.*)?$", "") + "/";
  }

  private record Caller(Clock clock, RandomSource random) {}

  private final class View implements Destination {
    private final String location;
    private final String top;
    private final @Nullable Caller caller;

    View(String uri, @Nullable Caller caller) {
      this.location = DestinationUris.redact(uri);
      this.top = top(uri);
      this.caller = caller;
    }

    @Override
    public String location() {
      return location;
    }

    @Override
    public void put(String name, byte[] content) {
      String key = key(name);
      call(Operation.PUT, name, () -> Optional.ofNullable(files.put(key, content.clone())));
    }

    @Override
    public boolean putIfAbsent(String name, byte[] content) {
      String key = key(name);
      return call(
          Operation.PUT,
          name,
          () -> Arrays.equals(files.computeIfAbsent(key, _ -> content.clone()), content));
    }

    @Override
    public Optional<byte[]> get(String name, int bytesMax) {
      String key = key(name);
      Optional<byte[]> found = call(Operation.GET, name, () -> Optional.ofNullable(files.get(key)));
      if (found.isPresent() && found.get().length > bytesMax) {
        throw ArchiveException.tooLarge(name, found.get().length, bytesMax);
      }
      return found.map(byte[]::clone);
    }

    @Override
    public List<StoredFile> list(String folder) {
      String prefix = top + FileNames.prefix(folder);
      return call(
          Operation.LIST,
          folder,
          () ->
              files.subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                  .map(it ->
                      new StoredFile(it.getKey().substring(top.length()), it.getValue().length))
                  .toList());
    }

    @Override
    public List<String> folders(String folder) {
      int start = FileNames.prefix(folder).length();
      return list(folder).stream()
          .map(StoredFile::name)
          .filter(name -> name.indexOf('/', start) >= 0)
          .map(name -> name.substring(start, name.indexOf('/', start)))
          .distinct()
          .sorted()
          .toList();
    }

    @Override
    public void delete(String name) {
      String key = key(name);
      call(Operation.DELETE, name, () -> Optional.ofNullable(files.remove(key)));
    }

    private String key(String name) {
      return top + FileNames.checkFile(name);
    }

    private <T> T call(Operation operation, String name, Supplier<T> effect) {
      observer.accept(operation, name);
      travel();
      if (down) {
        throw unavailable("it is down");
      }
      T result = effect.get();
      travel();
      return result;
    }

    /// One way of a call.
    private void travel() {
      if (caller == null) {
        return;
      }
      if (latencyMax.isPositive()) {
        long nanos = (long) (caller.random.nextDouble() * latencyMax.toNanos() / 2);
        try {
          caller.clock.sleep(Duration.ofNanos(nanos));
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          throw unavailable("the call was interrupted");
        }
      }
      if (failureRate > 0 && caller.random.nextDouble() < failureRate / 2) {
        throw unavailable("the connection broke");
      }
    }

    private ArchiveException unavailable(String why) {
      return new ArchiveException(
          ArchiveException.Kind.UNAVAILABLE, "cannot reach %s: %s".formatted(location, why));
    }
  }
}
