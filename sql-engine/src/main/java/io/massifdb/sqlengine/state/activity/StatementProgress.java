package io.massifdb.sqlengine.state.activity;

import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.Progress.Copy;
import io.massifdb.systemcatalog.state.Progress.IndexBuild;
import io.massifdb.systemcatalog.state.Progress.IndexCommand;
import io.massifdb.systemcatalog.state.Progress.IndexPhase;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The progress of a session's running statement, for the `pg_stat_progress_` views. The session
/// clears it when the statement ends. Updates that do not apply to the current operation are
/// ignored, so shared code can report without knowing its caller. Thread-safe.
public final class StatementProgress {
  private final AtomicReference<@Nullable Progress> current = new AtomicReference<>();

  /// @param tableId null for `COPY (query) TO`
  public void beginCopy(@Nullable Long tableId, boolean from) {
    current.set(new Copy(tableId, from, 0, 0, 0, 0));
  }

  public void beginIndexBuild(long tableId, long indexOid, IndexCommand command) {
    current.set(new IndexBuild(tableId, indexOid, command, IndexPhase.INITIALIZING, null, 0));
  }

  /// Starts a phase of an index build and resets its tuple count.
  ///
  /// @param tuplesTotal the number of tuples in this phase; null if unknown
  public void phase(IndexPhase phase, @Nullable Long tuplesTotal) {
    current.updateAndGet(now ->
        now instanceof IndexBuild it
            ? new IndexBuild(it.tableId(), it.indexOid(), it.command(), phase, tuplesTotal, 0)
            : now);
  }

  public void addTuples(long tuples) {
    current.updateAndGet(now ->
        switch (now) {
          case null -> null;
          case Copy it ->
              new Copy(
                  it.tableId(),
                  it.from(),
                  it.bytes(),
                  it.tuples() + tuples,
                  it.skipped(),
                  it.excluded());
          case IndexBuild it ->
              new IndexBuild(
                  it.tableId(),
                  it.indexOid(),
                  it.command(),
                  it.phase(),
                  it.tuplesTotal(),
                  it.tuplesDone() + tuples);
        });
  }

  /// Bytes that a COPY has read from the client or written to it.
  public void addBytes(long bytes) {
    current.updateAndGet(now ->
        now instanceof Copy it
            ? new Copy(
                it.tableId(),
                it.from(),
                it.bytes() + bytes,
                it.tuples(),
                it.skipped(),
                it.excluded())
            : now);
  }

  /// Counts a row that COPY FROM has left out.
  public void addSkipped() {
    current.updateAndGet(now ->
        now instanceof Copy it
            ? new Copy(
                it.tableId(), it.from(), it.bytes(), it.tuples(), it.skipped() + 1, it.excluded())
            : now);
  }

  /// Counts a row that fails the WHERE of COPY FROM.
  public void addExcluded() {
    current.updateAndGet(now ->
        now instanceof Copy it
            ? new Copy(
                it.tableId(), it.from(), it.bytes(), it.tuples(), it.skipped(), it.excluded() + 1)
            : now);
  }

  public void end() {
    // Most statements report nothing, and a read is cheaper than a volatile write.
    if (current.get() != null) {
      current.set(null);
    }
  }

  /// Null when the statement reports nothing.
  public @Nullable Progress current() {
    return current.get();
  }
}
