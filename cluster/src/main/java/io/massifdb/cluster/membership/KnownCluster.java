package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.RangeDescriptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets a starting node find the others, even if no founder is left.
///
/// @param members as the registry listed them, or as they have told since
/// @param systemRange null if it is still in its initial place
public record KnownCluster(List<NodeDescriptor> members, @Nullable RangeDescriptor systemRange) {
  public static final KnownCluster NOTHING = new KnownCluster(List.of(), null);

  public KnownCluster {
    members = List.copyOf(members);
  }

  /// Whether this founder has started once: then it is not waited for any more.
  boolean lists(NodeDescriptor founder) {
    return members.stream().anyMatch(member -> member.id().equals(founder.id()));
  }
}
