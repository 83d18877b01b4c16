package io.massifdb.cluster.repair;

import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.check.Checksum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The checksums of a range's voters at one index of its log.
///
/// @param checksums of the voters that gave one
record Comparison(List<NodeId> voters, SortedMap<NodeId, Checksum> checksums) {
  Comparison {
    if (checksums.values().stream().map(Checksum::index).distinct().count() > 1) {
      checksums = Collections.emptySortedMap();
    }
  }

  boolean isComplete() {
    return checksums.size() == voters.size();
  }

  boolean differs() {
    return groups().size() > 1;
  }

  /// The nodes by their checksum, in the order of each group's first node.
  List<List<NodeId>> groups() {
    Map<String, List<NodeId>> groups = new LinkedHashMap<>();
    checksums.forEach((node, checksum) ->
        groups.computeIfAbsent(checksum.hex(), _ -> new ArrayList<>()).add(node));
    return List.copyOf(groups.values());
  }

  /// The nodes that are taken to be right: more than half of all voters, or those that agree with a
  /// node that the operator trusts.
  Optional<List<NodeId>> right(@Nullable NodeId trusted) {
    return groups().stream()
        .filter(
            group -> trusted == null ? 2 * group.size() > voters.size() : group.contains(trusted))
        .findFirst();
  }

  String describe() {
    List<String> parts = new ArrayList<>();
    for (List<NodeId> group : groups()) {
      Checksum checksum = Objects.requireNonNull(checksums.get(group.getFirst()));
      parts.add(
          "%s have %s (%d bytes)"
              .formatted(group, checksum.hex().substring(0, 12), checksum.bytes()));
    }
    if (!isComplete()) {
      parts.add(
          "no checksum from " + voters.stream().filter(it -> !checksums.containsKey(it)).toList());
    }
    return String.join("; ", parts);
  }
}
