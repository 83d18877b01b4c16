package io.massifdb.cluster.health;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.RuleVersions;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The members whose time zone rules or ICU differ from those of one node.
public record RuleDifferences(
    NodeDescriptor node, List<NodeDescriptor> inTimeZones, List<NodeDescriptor> inIcu) {
  private static final Logger LOG = LoggerFactory.getLogger(RuleDifferences.class);

  public static RuleDifferences of(NodeDescriptor node, List<NodeDescriptor> members) {
    RuleVersions own = node.rules();
    return new RuleDifferences(
        node,
        members.stream().filter(member -> own.timeZonesDiffer(member.rules())).toList(),
        members.stream().filter(member -> own.icuDiffers(member.rules())).toList());
  }

  /// Logs a change since the node's last start. When all nodes change at once, they never differ.
  ///
  /// @param stored the members as the node has stored them
  public static void warnOfChange(NodeDescriptor self, List<NodeDescriptor> stored) {
    RuleDifferences changes =
        of(self, stored.stream().filter(member -> member.id().equals(self.id())).toList());
    for (NodeDescriptor before : changes.inTimeZones) {
      LOG.warn(
          "the time zone rules have changed from {} to {} since the last start: when all nodes have"
              + " them, run CHECK TABLE on the tables whose indexes or constraints use a time zone",
          before.rules().describeTimeZones(),
          self.rules().describeTimeZones());
    }
    for (NodeDescriptor before : changes.inIcu) {
      LOG.warn(
          "ICU has changed from {} to {} since the last start: when all nodes have it, rebuild the"
              + " keys of collated text",
          before.rules().icu(),
          self.rules().icu());
    }
  }

  public List<String> warnings() {
    return Stream.of(timeZoneWarning(), icuWarning()).filter(Objects::nonNull).toList();
  }

  @Nullable String timeZoneWarning() {
    return warning("the time zone rules differ", inTimeZones, RuleVersions::describeTimeZones);
  }

  @Nullable String icuWarning() {
    return warning("the versions of ICU differ", inIcu, RuleVersions::icu);
  }

  private @Nullable String warning(
      String subject, List<NodeDescriptor> others, Function<RuleVersions, String> version) {
    return others.isEmpty()
        ? null
        : Stream.concat(Stream.of(node), others.stream())
            .map(it -> "node " + it.id().value() + " has " + version.apply(it.rules()))
            .collect(Collectors.joining(", ", subject + ": ", ""));
  }
}
