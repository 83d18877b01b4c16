package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One thing that the allocator wants done with a range.
sealed interface Move {
  long range();

  Key start();

  String why();

  /// The node that gets the lease; null if the move names none.
  @Nullable NodeId leader();

  /// Changes the range's voters and removes learners that are not among them.
  ///
  /// @param leader gets the lease afterwards
  record Change(
      long range,
      Key start,
      Set<NodeId> present,
      Set<NodeId> wanted,
      @Nullable NodeId leader,
      String why)
      implements Move {
    Change(long range, Key start, Set<NodeId> present, Set<NodeId> wanted, String why) {
      this(range, start, present, wanted, null, why);
    }

    /// Sorts the sets, because they go into a message and simulation must be deterministic.
    public Change {
      present = Collections.unmodifiableSortedSet(new TreeSet<>(present));
      wanted = Collections.unmodifiableSortedSet(new TreeSet<>(wanted));
    }

    boolean brings(NodeId node) {
      return wanted.contains(node) && !present.contains(node);
    }
  }

  /// Each of the keys starts a range.
  record Split(long range, Key start, List<Key> keys, String why) implements Move {
    @Override
    public @Nullable NodeId leader() {
      return null;
    }
  }

  /// Moves the lease to another voter.
  record Transfer(long range, Key start, NodeId to, String why) implements Move {
    @Override
    public NodeId leader() {
      return to;
    }
  }
}
