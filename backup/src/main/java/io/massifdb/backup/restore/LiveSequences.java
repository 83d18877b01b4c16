package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.backup.restore.catalog.SequenceColumn;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The existing sequences from which restored tables draw. One that was restarted, set or replaced
/// may be behind the restored rows. It is moved beyond them, and named where that does not rule out
/// a repeated value.
final class LiveSequences {
  private final CatalogSnapshot then;
  private final CatalogSnapshot after;
  private final RestoredSequences positions;
  private final List<Feed> feeds = new ArrayList<>();

  /// @param columns those that it feeds today, in the versions of their tables that hold the rows
  /// @param original whether the restored rows got their values from this very sequence
  private record Feed(
      SequenceDescriptor sequence, List<SequenceColumn> columns, boolean original) {}

  /// That a sequence feeds a column of a table, by the id that the table has after the restore.
  private record Link(long sequenceId, long tableId, int columnId) {
    static Link of(long sequenceId, long tableId, SequenceColumn use) {
      ColumnDescriptor column = use.column();
      return new Link(sequenceId, tableId, column == null ? 0 : column.id());
    }
  }

  /// @param refilled truncated tables that get their rows back, as they were at the moment
  /// @param then the catalog of the moment, if its ids are this cluster's; else an empty one
  /// @param after the catalog in which the restored tables are in their places
  LiveSequences(
      Selection selection,
      IdMap ids,
      List<TableDescriptor> refilled,
      CatalogSnapshot then,
      CatalogSnapshot after,
      RestoredSequences positions) {
    this.then = then;
    this.after = after;
    this.positions = positions;
    // A backup's rows are read where they were ingested, and those of the history where they were.
    Map<Long, TableDescriptor> holders = new HashMap<>();
    for (TableDescriptor old : selection.storedTables()) {
      long id = ids.id(old.id());
      holders.put(id, selection.request().fromHistory() ? old : after.table(id).orElseThrow());
    }
    refilled.forEach(it -> holders.put(it.id(), it));
    Map<Long, TableDescriptor> former = new HashMap<>();
    refilled.forEach(it -> former.put(it.id(), it));
    for (TableDescriptor old : selection.storedTables()) {
      then.table(old.id()).ifPresent(it -> former.put(ids.id(it.id()), it));
    }
    Set<Link> fedThen = new HashSet<>();
    former.forEach((tableId, table) ->
        SequenceColumn.bySequence(List.of(table), then)
            .forEach((id, users) -> users.forEach(it -> fedThen.add(Link.of(id, tableId, it)))));
    Set<Long> copies =
        selection.chosen().relations().stream()
            .map(it -> ids.id(it.id()))
            .collect(Collectors.toSet());
    List<TableDescriptor> tables =
        holders.keySet().stream().sorted().flatMap(id -> after.table(id).stream()).toList();
    SequenceColumn.bySequence(tables, after)
        .forEach((id, users) -> {
          SequenceDescriptor sequence = (SequenceDescriptor) after.relation(id).orElseThrow();
          List<SequenceColumn> columns =
              users.stream()
                  .map(it -> it.in(Objects.requireNonNull(holders.get(it.table().id()))))
                  .filter(Objects::nonNull)
                  .toList();
          if (!copies.contains(id) && !columns.isEmpty()) {
            boolean original =
                Each.all(users, it -> fedThen.contains(Link.of(id, it.table().id(), it)))
                    && then.relation(id).orElse(null) instanceof SequenceDescriptor old
                    && runsAs(old, sequence);
            feeds.add(new Feed(sequence, columns, original));
          }
        });
  }

  private static boolean runsAs(SequenceDescriptor one, SequenceDescriptor other) {
    return (one.increment() > 0) == (other.increment() > 0);
  }

  private List<Feed> lagging() {
    return Each.filter(feeds, it -> !it.original() || positions.wasEverSet(it.sequence()));
  }

  /// The warnings of a restore from a backup, which gives them before it reads a row.
  List<String> doubts() {
    return Each.map(Each.filter(lagging(), it -> !isProvable(it)), this::doubt);
  }

  private static boolean isProvable(Feed feed) {
    return !feed.sequence().cycle() && Each.all(feed.columns(), SequenceColumn::showsPosition);
  }

  /// Moves the sequences, and never back. Returns the warnings.
  ///
  /// @param moment when the tables had the rows; null if they have them now
  /// @param mayMove whether the user may take values from a sequence
  List<String> advance(@Nullable Timestamp moment, Predicate<SequenceDescriptor> mayMove) {
    List<String> remarks = new ArrayList<>();
    for (Feed feed : lagging()) {
      SequenceDescriptor sequence = feed.sequence();
      if (!mayMove.test(sequence)) {
        remarks.add(doubt(feed) + ": only a role with USAGE on it may advance it");
        continue;
      }
      SequencePosition found = positions.of(sequence);
      SequenceDescriptor retired = predecessor(sequence);
      boolean resumes = retired != null && positions.resume(sequence, retired);
      // The values of an expression could send the sequence far beyond its known position.
      boolean known = retired != null && resumes && !positions.wasEverSet(retired);
      for (SequenceColumn column : feed.columns()) {
        if (column.holdsNumbers() && !sequence.cycle() && (column.plain() || !known)) {
          positions.advance(sequence, column, moment);
        }
      }
      boolean wasBehind = resumes || !positions.of(sequence).equals(found);
      if (!isProvable(feed)) {
        remarks.add(doubt(feed) + (known ? ": it was restarted, and goes on where it was" : ""));
      } else if (wasBehind
          && found.called()
          && !Each.all(feed.columns(), SequenceColumn::isUnique)) {
        remarks.add(
            describe(sequence)
                + " was behind the restored rows: newer rows may have the same numbers");
      }
    }
    return remarks;
  }

  /// TRUNCATE ... RESTART IDENTITY replaces a sequence by one with a new id. The former position
  /// stays under the old id.
  private @Nullable SequenceDescriptor predecessor(SequenceDescriptor sequence) {
    if (sequence.ownerTableId() == 0 || then.relation(sequence.id()).isPresent()) {
      return null;
    }
    List<SequenceDescriptor> retired =
        Each.filter(
            then.ownedSequences(sequence.ownerTableId(), sequence.ownerColumnId()),
            it -> after.relation(it.id()).isEmpty() && runsAs(it, sequence));
    return retired.stream()
        .filter(it -> retired.size() == 1 || it.name().equals(sequence.name()))
        .findFirst()
        .orElse(null);
  }

  private String doubt(Feed feed) {
    return describe(feed.sequence()) + " may repeat values that the restored rows have";
  }

  private String describe(SequenceDescriptor sequence) {
    return Selection.describe(sequence, after);
  }
}
