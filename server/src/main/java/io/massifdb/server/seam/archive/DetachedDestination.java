package io.massifdb.server.seam.archive;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.StoredFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs each call of a destination on a platform thread of its own. A hung mount or server then
/// holds no carrier and no admission slot, and the caller can still be cancelled.
final class DetachedDestination implements Destination {
  private static final long CANCEL_CHECK_MILLIS = 100;
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("backup-io-", 1).daemon().factory());

  private final Destination inner;
  private final Duration limit;

  /// @param limit the caller gives up on a call after this time
  DetachedDestination(Destination inner, Duration limit) {
    this.inner = inner;
    this.limit = limit;
  }

  @Override
  public String location() {
    return inner.location();
  }

  @Override
  public void put(String name, byte[] content) {
    run(() -> inner.put(name, content));
  }

  @Override
  public boolean putIfAbsent(String name, byte[] content) {
    return call(() -> inner.putIfAbsent(name, content));
  }

  @Override
  public Optional<byte[]> get(String name, int bytesMax) {
    return call(() -> inner.get(name, bytesMax));
  }

  @Override
  public List<StoredFile> list(String folder) {
    return call(() -> inner.list(folder));
  }

  @Override
  public List<String> folders(String folder) {
    return call(() -> inner.folders(folder));
  }

  @Override
  public void delete(String name) {
    run(() -> inner.delete(name));
  }

  @Override
  public void deleteFolder(String folder) {
    run(() -> inner.deleteFolder(folder));
  }

  private void run(Runnable action) {
    var _ = call(Executors.callable(action, true));
  }

  private <T> T call(Callable<T> action) {
    long begun = System.nanoTime();
    Future<T> result = THREADS.submit(action);
    try {
      while (true) {
        try (Work.Scope _ = Work.waiting()) {
          return result.get(CANCEL_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          Work.checkpoint();
          if (System.nanoTime() - begun > limit.toNanos()) {
            throw unavailable("it did not answer within " + limit.toSeconds() + " s");
          }
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw unavailable("the call was interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException("a call to " + location() + " failed", e);
    } finally {
      result.cancel(true);
    }
  }

  private ArchiveException unavailable(String why) {
    return new ArchiveException(
        ArchiveException.Kind.UNAVAILABLE, "cannot use %s: %s".formatted(location(), why));
  }
}
