package io.massifdb.importer;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

/// Reads from a database and from its copy at once, and says now and then how far it is.
public final class BothSides {
  private final Server original;
  private final Server copy;
  private final Output out;
  private final LongAdder rowsRead = new LongAdder();
  private final Stopwatch lastProgress = new Stopwatch();

  /// What the two sides have answered.
  public record Pair<T>(T original, T copy) {}

  /// Runs in a thread of its own for each side.
  public interface Reading<T> {
    T from(Server server, LongAdder progress) throws ImportException;
  }

  public BothSides(Server original, Server copy, Output out) {
    this.original = original;
    this.copy = copy;
    this.out = out;
  }

  /// The number of rows that the copy has sent so far.
  long rowsRead() {
    return rowsRead.sum();
  }

  public Pair<Checksum> checksums(String name, String query) throws ImportException {
    return read(name, (server, progress) -> Checksum.of(server, query, progress));
  }

  /// @param name says in messages what is being read
  public <T> Pair<T> read(String name, Reading<T> reading) throws ImportException {
    FutureTask<T> ofOriginal = start(reading, original, new LongAdder());
    FutureTask<T> ofCopy = start(reading, copy, rowsRead);
    T expected;
    T found;
    try {
      expected = await(ofOriginal, name);
    } finally {
      // No session is closed under its reader.
      found = await(ofCopy, name);
    }
    return new Pair<>(expected, found);
  }

  private static <T> FutureTask<T> start(Reading<T> reading, Server server, LongAdder progress) {
    FutureTask<T> task = new FutureTask<>(() -> reading.from(server, progress));
    Thread.ofPlatform().daemon().name("massif-checksum").start(task);
    return task;
  }

  private <T> T await(FutureTask<T> task, String name) throws ImportException {
    while (true) {
      if (lastProgress.isDue(Output.PROGRESS_INTERVAL)) {
        out.line("  %s read, now %s".formatted(Output.count(rowsRead(), "row"), name));
      }
      try {
        return task.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException _) {
        // It is time to look at the progress again.
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new ImportException("interrupted");
      } catch (ExecutionException e) {
        if (e.getCause() instanceof ImportException failure) {
          throw failure.during("reading " + name);
        }
        throw new AssertionError(e.getCause());
      }
    }
  }
}
