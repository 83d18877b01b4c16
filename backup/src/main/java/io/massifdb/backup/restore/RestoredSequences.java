package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.manifest.Coverage;
import io.massifdb.backup.manifest.Manifest;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.backup.restore.catalog.SequenceColumn;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.Numeric;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.sequence.SavedPositions;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sets each restored sequence to the position saved by the backup that covers the restored moment,
/// and then advances it past the restored rows. The second step is needed because a backup reads
/// positions some time after its end, so a sequence that was ever set manually may have been set
/// back after that moment.
final class RestoredSequences {
  private final BackupServices services;
  private final SequenceStore sequences;
  private final CatalogSnapshot restored;
  private final Runnable cancelled;

  /// @param restored the catalog that will be published; the rows are in place
  RestoredSequences(
      BackupServices services,
      SequenceStore sequences,
      CatalogSnapshot restored,
      Runnable cancelled) {
    this.services = services;
    this.sequences = sequences;
    this.restored = restored;
    this.cancelled = cancelled;
  }

  /// Warns of the sequences that may have been set back, and whose position no column shows.
  static List<String> remarks(Selection selection, SavedPositions saved) {
    Map<Long, List<SequenceColumn>> users =
        SequenceColumn.bySequence(selection.storedTables(), selection.chosen());
    List<String> doubtful = new ArrayList<>();
    for (Relation relation : selection.chosen().relations()) {
      if (relation instanceof SequenceDescriptor sequence && saved.wasEverSet(sequence)) {
        List<SequenceColumn> columns = users.getOrDefault(sequence.id(), List.of());
        if (columns.isEmpty() || !Each.all(columns, SequenceColumn::showsPosition)) {
          doubtful.add(Coverage.names(List.of(sequence), selection.source()));
        }
      }
    }
    return doubtful.isEmpty()
        ? List.of()
        : List.of(
            "check these sequences if setval or RESTART set them back after the restored moment: "
                + String.join(", ", doubtful));
  }

  void set(Selection selection, IdMap ids, List<Manifest> layers, Timestamp moment) {
    SavedPositions saved = new SavedPositions(layers.getLast().systemEntries());
    boolean between = layers.size() > 1 && moment.isBefore(layers.getLast().end());
    SavedPositions before =
        between ? new SavedPositions(layers.get(layers.size() - 2).systemEntries()) : saved;
    set(
        selection,
        ids,
        saved,
        before,
        (old, user) -> saved.wasEverSet(old) || (user.owned() && !old.cycle()));
  }

  /// Copies the positions that the sequences have now. They have no history, but outlast a DROP.
  ///
  /// @param exactly whether the rows are the present ones too, so that no position needs to move
  void copy(Selection selection, IdMap ids, SavedPositions saved, boolean exactly) {
    set(selection, ids, saved, saved, (old, _) -> !exactly && saved.wasEverSet(old));
  }

  private Map<Long, List<SequenceColumn>> users(Selection selection, IdMap ids) {
    return SequenceColumn.bySequence(
        Each.map(selection.storedTables(), it -> restored.table(ids.id(it.id())).orElseThrow()),
        restored);
  }

  /// The present position of an existing or a dropped sequence.
  SequencePosition of(SequenceDescriptor sequence) {
    return read(sequence).of(sequence);
  }

  boolean wasEverSet(SequenceDescriptor sequence) {
    return read(sequence).wasEverSet(sequence);
  }

  private SavedPositions read(SequenceDescriptor sequence) {
    return SavedPositions.read(services.catalog().entries(), new TreeSet<>(Set.of(sequence.id())));
  }

  /// Moves a sequence beyond the values that another has given, and never back. Returns false if
  /// that one has given none within this one's limits.
  boolean resume(SequenceDescriptor sequence, SequenceDescriptor other) {
    SequencePosition last = of(other);
    if (!last.called() || last.value() < sequence.minimum() || last.value() > sequence.maximum()) {
      return false;
    }
    sequences.advance(sequence, last.value());
    return true;
  }

  /// Moves an existing sequence beyond a column's values, and never back.
  ///
  /// @param moment when the column had the values; null for the present
  void advance(SequenceDescriptor sequence, SequenceColumn user, @Nullable Timestamp moment) {
    SequencePosition now = of(sequence);
    SequencePosition wanted = beyond(user, sequence, now, moment);
    if (!wanted.equals(now)) {
      sequences.advance(sequence, wanted.value());
    }
  }

  /// @param mayLag whether the saved position may be behind a column's values. A sequence that has
  ///   cycled is meant to be
  private void set(
      Selection selection,
      IdMap ids,
      SavedPositions saved,
      SavedPositions before,
      BiPredicate<SequenceDescriptor, SequenceColumn> mayLag) {
    Map<Long, List<SequenceColumn>> users = users(selection, ids);
    List<Supplier<SequencePosition>> writes = new ArrayList<>();
    for (Relation relation : selection.chosen().relations()) {
      if (relation instanceof SequenceDescriptor old
          && restored.relation(ids.id(old.id())).orElse(null) instanceof SequenceDescriptor copy) {
        cancelled.run();
        SequencePosition position = saved.of(old);
        if (saved.wasSetSince(before, old)) {
          position = further(copy, position, before.of(old));
        }
        for (SequenceColumn user : users.getOrDefault(copy.id(), List.of())) {
          if (user.holdsNumbers() && mayLag.test(old, user)) {
            position = beyond(user, copy, position, null);
          }
        }
        if (!position.equals(new SequencePosition(copy.start(), false))) {
          SequencePosition wanted = position;
          writes.add(() -> {
            sequences.set(copy, wanted);
            return wanted;
          });
        }
      }
    }
    // Concurrent writes share their rounds of consensus.
    var _ = services.history().changes().fanout().run("restore-sequence", writes);
  }

  private static SequencePosition further(
      SequenceDescriptor sequence, SequencePosition one, SequencePosition other) {
    if (one.value() == other.value()) {
      return one.called() ? one : other;
    }
    return (one.value() > other.value()) == (sequence.increment() > 0) ? one : other;
  }

  /// Advances the position past the column's values. If the column leads the primary key, the scan
  /// stops at the first usable value.
  private SequencePosition beyond(
      SequenceColumn user,
      SequenceDescriptor sequence,
      SequencePosition saved,
      @Nullable Timestamp moment) {
    TableDescriptor table = user.table();
    IndexLayout primary = TableLayout.of(table, "").primary();
    int columnId = requireNonNull(user.column()).id();
    IndexColumn leading = table.primary().columns().getFirst();
    boolean ordered = leading.columnId() == columnId;
    ScanSpec all = ScanSpec.all(primary.span());
    boolean backwards = ordered && leading.descending() != (sequence.increment() > 0);
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    int ordinal = table.ordinal(columnId);
    SequencePosition position = saved;
    Transaction reader =
        moment == null
            ? services.transactions().begin(IsolationLevel.REPEATABLE_READ, true)
            : services.history().readAt(moment);
    try (ScanCursor cursor = reader.reads().scan(backwards ? all.reversed() : all)) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        cancelled.run();
        for (KeyValue pair : ((ScanChunk.Pairs) chunk).pairs()) {
          Work.checkpoint();
          primary.decode(pair.key().bytes(), requireNonNull(pair.value()), row);
          SequencePosition used = usedPosition(row[ordinal], sequence, saved);
          if (used != null) {
            position = further(sequence, position, used);
            if (ordered) {
              return position;
            }
          }
        }
      }
      return position;
    } finally {
      if (moment == null) {
        reader.rollback();
      }
    }
  }

  /// Returns the position after which the sequence gives only values beyond this one. It is a whole
  /// number of steps from the saved position, because sequences that share a column differ by their
  /// remainders. Returns null if no value would be left, as after a row that uses the greatest id
  /// as a marker.
  private static @Nullable SequencePosition usedPosition(
      @Nullable Object datum, SequenceDescriptor sequence, SequencePosition saved) {
    BigInteger value =
        switch (datum) {
          case Long number -> BigInteger.valueOf(number);
          case Numeric number when number.isFinite() -> number.value().toBigInteger();
          case null, default -> null;
        };
    if (value == null || value.bitLength() >= Long.SIZE) {
      return null;
    }
    BigInteger excess =
        value
            .subtract(BigInteger.valueOf(saved.value()))
            .remainder(BigInteger.valueOf(sequence.increment()));
    SequencePosition exact = new SequencePosition(value.longValue(), true);
    if (further(sequence, saved, exact).equals(saved)) {
      return saved;
    }
    SequencePosition used = new SequencePosition(value.subtract(excess).longValue(), true);
    return used.room(sequence) > 0 ? used : null;
  }
}
