package io.massifdb.sqlengine.transaction;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.ddl.SchemaChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Work that remains after DDL has committed. It runs before the statement is acknowledged.
public sealed interface SchemaWork {
  /// Bring a new index from DELETE_ONLY to PUBLIC.
  ///
  /// @param unlocks whether the statement's strong lock is released before the build
  record FillIndex(SchemaChange.NewIndex index, String statement, boolean unlocks)
      implements SchemaWork {}

  /// Complete a pending detach, once no transaction relies on the former tree.
  record FinalizeDetach(long tableId) implements SchemaWork {}

  /// Take a dropped index from WRITE_ONLY to nothing.
  record RetireIndex(SchemaChange.NewIndex index, String statement) implements SchemaWork {}

  /// Remove the statistics of the tables that TRUNCATE has emptied.
  record RemoveStatistics(List<Long> tableIds) implements SchemaWork {}

  /// The position of a restarted sequence, which only its transaction has used so far. The commit
  /// records it in the descriptor. Until an upgrade is finalized, it is stored after the commit.
  ///
  /// A sequence that only counts differently has no such position until the transaction uses it.
  final class Restart implements SchemaWork {
    private final SequenceDescriptor sequence;
    private @Nullable SequencePosition position;

    /// @param earlier the transaction's previous restart of the sequence
    public Restart(SchemaChange.Restart restart, @Nullable Restart earlier) {
      this.sequence = restart.sequence();
      Long value = restart.value();
      if (value != null) {
        position = new SequencePosition(value, false);
      } else if (earlier != null) {
        position = earlier.position;
      }
    }

    public SequenceDescriptor sequence() {
      return sequence;
    }

    public boolean hasPosition() {
      return position != null;
    }

    /// Requires [#hasPosition].
    public SequencePosition position() {
      return requireNonNull(position);
    }

    /// Draws a value under the sequence's newest definition.
    public long next(SequenceDescriptor definition) {
      long value = position().next(definition);
      position = new SequencePosition(value, true);
      return value;
    }

    public void moveTo(SequencePosition chosen) {
      position = chosen;
    }
  }
}
