package io.massifdb.cluster.recovery;

import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.rangestore.recovery.RangePlan;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The plan by which a cluster's survivors continue. It is a pure function of their surveys, so a
/// plan's file holds only those. Every node without a survey is lost.
///
/// The survivors get a new cluster id. Nodes of different clusters refuse each other, so neither a
/// lost node that returns nor a survivor that missed the plan can ever take part again.
public final class RecoveryPlan {
  private final SortedMap<NodeId, Survey> surveys = new TreeMap<>();
  private final RangePlan ranges;
  private final List<KeyValue> catalog = new ArrayList<>();
  private final byte[] file;

  /// @param catalogSpan the keys of the catalog, all of which must have survived
  /// @throws IllegalStateException if no plan can be made of the surveys
  public RecoveryPlan(List<Survey> given, KeySpan catalogSpan) {
    for (Survey survey : given) {
      if (!survey.clusterId().equals(given.getFirst().clusterId())) {
        throw new IllegalStateException(
            "the nodes belong to different clusters; nothing was changed");
      }
      if (surveys.put(survey.node(), survey) != null) {
        throw new IllegalStateException(
            "node " + survey.node().value() + " is given twice; nothing was changed");
      }
    }
    file = SurveyFile.encode(List.copyOf(surveys.values()));
    ranges = RangePlan.of(replicas().toList(), survivors());
    readCatalog(catalogSpan);
  }

  private void readCatalog(KeySpan catalogSpan) {
    for (RangePlan.Part part : ranges.parts()) {
      if (!part.span().overlaps(catalogSpan)) {
        continue;
      }
      SurveyedReplica source = part.source();
      if (source == null) {
        throw new IllegalStateException(
            "no survivor has the catalog, without which no row can be read: restore a backup;"
                + " nothing was changed");
      }
      for (KeyValue entry : survey(source.node()).catalog()) {
        if (part.span().contains(entry.key())) {
          catalog.add(entry);
        }
      }
    }
  }

  public byte[] file() {
    return file.clone();
  }

  public RangePlan ranges() {
    return ranges;
  }

  public List<KeyValue> catalog() {
    return Collections.unmodifiableList(catalog);
  }

  public Collection<Survey> surveys() {
    return surveys.values();
  }

  public Stream<SurveyedReplica> replicas() {
    return surveys.values().stream().flatMap(survey -> survey.replicas().stream());
  }

  public Survey survey(NodeId node) {
    return Objects.requireNonNull(surveys.get(node));
  }

  public SortedSet<NodeId> survivors() {
    return new TreeSet<>(surveys.keySet());
  }

  public String oldClusterId() {
    return survey(surveys.firstKey()).clusterId();
  }

  public String newClusterId() {
    return HexFormat.of().formatHex(SurveyFile.sha256(file), 0, 16);
  }

  /// Returns every node known to any survivor, so that no node id is reused.
  public List<NodeDescriptor> members() {
    Map<NodeId, NodeDescriptor> members = new TreeMap<>();
    Stream.concat(
            surveys.keySet().stream(),
            replicas()
                .flatMap(it -> it.descriptor().replicas().stream())
                .map(ReplicaDescriptor::node))
        .forEach(node -> members.put(node, new NodeDescriptor(node, "127.0.0.1:0", "", "", "")));
    surveys
        .values()
        .forEach(survey ->
            survey.members().forEach(it -> members.merge(it.id(), it, NodeDescriptor::newer)));
    return List.copyOf(members.values());
  }

  /// Returns the view of the cluster with which each survivor starts.
  public KnownCluster known() {
    return new KnownCluster(members(), ranges.parts().getFirst().next());
  }
}
