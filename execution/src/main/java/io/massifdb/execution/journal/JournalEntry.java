package io.massifdb.execution.journal;

import io.massifdb.catalog.descriptor.Descriptor;
import java.util.List;

/// Part of a transaction's changes to one published table. Entries are ordinary writes of the
/// transaction, so they commit and roll back with its rows.
///
/// @param descriptors the descriptors that decide how the table is published, if the transaction
///   had changed them by then; no committed catalog version shows such intermediate states
/// @param withheldFrom the ancestors of a restored partition under whose names its rows are not
///   sent
public record JournalEntry(
    Kind kind,
    List<RowChange> changes,
    List<Descriptor> descriptors,
    TruncateOptions options,
    List<Long> withheldFrom) {

  public record TruncateOptions(boolean cascade, boolean restartIdentity) {
    public static final TruncateOptions NONE = new TruncateOptions(false, false);
  }

  /// The names are those of `journal.proto`.
  public enum Kind {
    /// Changes in an order in which a consumer can apply them.
    ROWS,
    /// The table was emptied, together with the other tables of the step.
    TRUNCATE,
    /// The rows whose values an ALTER TABLE changed, which no stream sends. Only 0.2.0 wrote it.
    REWRITE,
    /// An ALTER TABLE changed a table without a replica identity, and all its rows follow. Only
    /// 0.2.0 wrote it.
    RELOAD,
    /// RESTORE created the table. Its rows are not in the journal.
    RESTORE
  }

  public static JournalEntry of(Kind kind, List<Descriptor> descriptors) {
    return new JournalEntry(kind, List.of(), descriptors, TruncateOptions.NONE, List.of());
  }

  public JournalEntry with(TruncateOptions others) {
    return new JournalEntry(kind, changes, descriptors, others, withheldFrom);
  }

  public JournalEntry withholdingFrom(List<Long> ancestors) {
    return new JournalEntry(kind, changes, descriptors, options, ancestors);
  }

  JournalEntry with(List<RowChange> rows) {
    return new JournalEntry(kind, rows, descriptors, options, withheldFrom);
  }
}
