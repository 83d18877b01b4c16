package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The tasks of a restore. Both lists have one for each [Piece].
///
/// @param checks the tasks that verify the files, each file once
public record RestoreTasks(List<RestoreTask> checks, List<RestoreTask> loads) {

  public static RestoreTasks of(
      long jobId, RestoreDetails details, Selection selection, List<DataFile> files) {
    List<Descriptor> owners = selection.owners();
    NavigableMap<Key, Descriptor> byPrefix = new TreeMap<>();
    owners.forEach(it -> byPrefix.put(new Key(KeyCodec.tablePrefix(oldStorageId(it))), it));
    NavigableMap<Key, EntryRewriter> byEnd = new TreeMap<>();
    EntryRewriter.of(owners, details.ids(), /* shiftsRowIds= */ true)
        .forEach(it -> byEnd.put(it.span().end(), it));
    List<Piece> pieces =
        Piece.cut(files, Each.map(byEnd.values(), EntryRewriter::span), details.pieceBytes());

    List<RestoreTask> checks = new ArrayList<>();
    List<RestoreTask> loads = new ArrayList<>();
    Key reached = Key.MIN;
    Set<Key> taken = new HashSet<>();
    for (Piece piece : pieces) {
      Key start = piece.span().start();
      Key from = Objects.requireNonNullElse(byPrefix.floorKey(start), start);
      Map.Entry<Key, EntryRewriter> first = byEnd.higherEntry(start);
      long bytes = piece.files().stream().mapToLong(DataFile::plainBytes).sum();
      // Small tables are not worth a range.
      boolean apart = bytes >= details.pieceBytes() / 4;
      Key splitPoint =
          first != null && apart ? splitPoint(first.getValue(), start, reached, details) : null;
      RestoreTask.Load load =
          new RestoreTask.Load(
              piece.span(),
              List.copyOf(byPrefix.subMap(from, piece.span().end()).values()),
              details.ids(),
              splitPoint != null && taken.add(splitPoint) ? splitPoint : null);
      reached = Collections.max(Each.map(piece.files(), DataFile::last));
      checks.add(new RestoreTask(jobId, details.source(), piece.ownFiles(), null));
      loads.add(new RestoreTask(jobId, details.source(), piece.files(), load));
    }
    return new RestoreTasks(checks, loads);
  }

  private static StorageId oldStorageId(Descriptor owner) {
    return owner instanceof TableDescriptor table
        ? table.storageId()
        : StorageId.ungrouped(owner.id());
  }

  /// Returns the split point for a piece. A tenant group is not cut, and one that may be in use is
  /// left where it is.
  ///
  /// @param reached the last key of the preceding pieces
  private static @Nullable Key splitPoint(
      EntryRewriter index, Key start, Key reached, RestoreDetails details) {
    StorageId owner = KeyCodec.storageId(index.span().start().bytes());
    StorageId copy = details.ids().storageId(owner.tableId());
    if (copy.group() != GroupKeys.NONE) {
      return details.request().isOfTables() ? null : GroupKeys.span(copy.group()).start();
    }
    boolean beginsTable = reached.compareTo(new Key(KeyCodec.tablePrefix(owner))) < 0;
    return beginsTable ? new Key(KeyCodec.tablePrefix(copy)) : index.splitPoint(start);
  }

  public List<DataFile> files() {
    return checks.stream().flatMap(it -> it.files().stream()).toList();
  }
}
