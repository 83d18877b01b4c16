package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.raft.ConfigurationChange;
import io.massifdb.raft.Entry;
import io.massifdb.raft.EntryType;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.loop.StoredGroups;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The log entries that a replica does not know to be committed. They may have been, so a recovery
/// applies them. It stops before the first split or merge step, which other ranges would have to
/// agree with.
///
/// @param usableIndex the last entry that a recovery applies
/// @param members the descriptor after each membership change among the entries
public record LogTail(
    long lastTerm,
    long lastIndex,
    long usableIndex,
    boolean merges,
    List<RangeDescriptor> members) {
  private static final long READ_BYTES = 4 << 20;

  /// @param log null if the log does not continue the applied state
  static LogTail of(StoredGroups.Applied applied, @Nullable GroupLog log) {
    if (log == null) {
      return new LogTail(applied.term(), applied.index(), applied.index(), false, List.of());
    }
    long last = log.lastIndex();
    long usable = last;
    boolean merges = false;
    List<RangeDescriptor> members = new ArrayList<>();
    for (long next = applied.index() + 1; next <= last; ) {
      for (Entry entry : log.entries(next, last + 1, READ_BYTES)) {
        next = entry.index() + 1;
        byte[] command =
            entry.type() == EntryType.NORMAL
                ? entry.data()
                : ConfigurationChange.decode(entry.data()).context();
        if (command.length > 0) {
          OfflineMachine.Change change = OfflineMachine.changeOf(command);
          change.members().ifPresent(members::add);
          merges |= change.merges();
          if (change.splits() || change.merges()) {
            usable = Math.min(usable, entry.index() - 1);
          }
        }
      }
    }
    return new LogTail(log.term(last), last, usable, merges, members);
  }
}
