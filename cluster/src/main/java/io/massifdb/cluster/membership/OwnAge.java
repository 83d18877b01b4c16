package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.RandomSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Raises the age of this node's data directory, and keeps it in the file `ages` with those of the
/// other members. An age is durable before anybody hears it, so no member can know a greater one
/// unless the directory is a copy. Thread-safe, but only one thread may [#raise] it.
final class OwnAge {
  private final ReplyFile file;
  private final DirectoryAges known;
  private volatile NodeId self = new NodeId(0);
  private volatile long atStart;

  /// It names the process that has last raised it, so a copy tells nothing new about its original.
  private volatile long current;

  private volatile long acknowledged = -1;

  OwnAge(Disk disk, DirectoryAges known) {
    this.file = new ReplyFile(disk, "ages");
    this.known = known;
  }

  void read(NodeId node) throws IOException {
    self = node;
    if (file.read() instanceof ClusterReply.Exchanged(AddressList list)) {
      list.ages().forEach(known::learn);
    }
    current = known.of(node);
    atStart = DirectoryAges.toldBy(current, 0);
  }

  /// Gives this process its number, and returns the age that its greetings tell.
  long claim(RandomSource random) {
    atStart = DirectoryAges.toldBy(atStart, 1 + random.nextInt(DirectoryAges.PROCESS_MAX));
    return atStart;
  }

  Map<NodeId, Long> all() {
    return known.with(self, current);
  }

  /// Returns why this node must not run, if the list shows that its directory is a copy.
  Optional<String> objection(AddressList list) {
    return DirectoryAges.outdates(list.ageOf(self), atStart)
        ? Optional.of(
            ("this data directory is an outdated copy: node %d has run on since it was made, so it"
                    + " lacks votes and acknowledged writes. Use the newer directory, or start with"
                    + " an empty one")
                .formatted(self.value()))
        : Optional.empty();
  }

  /// Takes the ages that a member tells.
  void hear(AddressList list) {
    list.ages().forEach(known::learn);
    if (list.ages().containsKey(self)) {
      acknowledged = Math.max(acknowledged, DirectoryAges.count(list.ageOf(self)));
    }
  }

  /// Whether a member knows the current age.
  boolean isAcknowledged() {
    return acknowledged >= DirectoryAges.count(current);
  }

  /// Does nothing until a member knows the current age. So a copy cannot catch up with its original
  /// by running alone.
  ///
  /// @return whether this was the first raise of this process
  boolean raise() throws IOException {
    long before = current;
    if (!isAcknowledged()) {
      return false;
    }
    long next = DirectoryAges.next(before, atStart);
    file.write(
        new ClusterReply.Exchanged(
            new AddressList("", AddressList.EMPTY.node(), List.of(), known.with(self, next))));
    current = next;
    return DirectoryAges.count(before) == DirectoryAges.count(atStart);
  }
}
