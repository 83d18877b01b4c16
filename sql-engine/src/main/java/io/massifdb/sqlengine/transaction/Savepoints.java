package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The savepoints of a session's transaction. Each holds a [Mark] of every part of the transaction,
/// so that a rollback can return all of them to that point.
public final class Savepoints {
  /// No identifier is empty, so the client cannot name such a savepoint.
  private static final String SUBTRANSACTION = "";

  private final BlockStatus status;
  private final List<Supplier<Mark>> parts;
  private final List<NamedSavepoint> savepoints = new ArrayList<>();
  private @Nullable SqlException loss;

  /// How far one part of the transaction had come. Only that part knows what this means.
  interface Mark {
    /// Returns the part to this point. The mark stays valid, and all later ones are gone.
    void rollBack();

    /// Keeps what was done since. This mark and all later ones are gone.
    default void release() {}

    /// Releases the locks that [#rollBack] would release.
    default void unlock() {}
  }

  private record NamedSavepoint(String name, List<Mark> marks) {}

  /// @param parts in the order in which they are marked and rolled back
  Savepoints(BlockStatus status, List<Supplier<Mark>> parts) {
    this.status = status;
    this.parts = parts;
  }

  public boolean isEmpty() {
    return savepoints.isEmpty();
  }

  /// @param undo runs first in each rollback to this savepoint
  public void create(String name, Runnable undo) {
    List<Mark> marks = new ArrayList<>();
    marks.add(undo::run);
    parts.forEach(part -> marks.add(part.get()));
    savepoints.add(new NamedSavepoint(name, marks));
  }

  public void release(String name) {
    int at = find(name);
    savepoints.get(at).marks().forEach(Mark::release);
    savepoints.subList(at, savepoints.size()).clear();
  }

  public void rollbackTo(String name) {
    restore(name);
    status.resumeBlock();
  }

  private void restore(String name) {
    int at = find(name);
    savepoints.get(at).marks().forEach(Mark::rollBack);
    savepoints.subList(at + 1, savepoints.size()).clear();
  }

  private int find(String name) {
    for (int i = savepoints.size() - 1; i >= 0; i--) {
      if (savepoints.get(i).name().equals(name)) {
        return i;
      }
    }
    if (loss != null) {
      throw loss;
    }
    throw new SqlException(
        SqlState.INVALID_SAVEPOINT_SPECIFICATION, "savepoint \"" + name + "\" does not exist");
  }

  /// Creates a savepoint that the client does not know of.
  public void beginSubtransaction() {
    savepoints.add(new NamedSavepoint(SUBTRANSACTION, Each.map(parts, Supplier::get)));
  }

  public void endSubtransaction(boolean keep) {
    try {
      if (!keep) {
        restore(SUBTRANSACTION);
      }
    } finally {
      release(SUBTRANSACTION);
    }
  }

  /// Releases the locks that a rollback to the newest savepoint would release.
  void unlockSinceNewest() {
    savepoints.getLast().marks().forEach(Mark::unlock);
  }

  /// Answers each use of a savepoint with the error that has taken them all.
  void lose(SqlException error) {
    loss = error;
  }

  void forgetAttempt() {
    loss = null;
    savepoints.clear();
  }
}
