package io.massifdb.server.recovery;

import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.recovery.StoppedStore;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a recovery needs to know of one surviving node.
 *
 * @param format of its data directory
 * @param wallMillis when it was surveyed
 * @param members all nodes that it has heard of
 * @param catalog its descriptors of databases, schemas and relations; roles hold secrets
 * @param lastObjectId the greatest id of any descriptor or index, roles included
 */
public record Survey(
    String clusterId,
    NodeId node,
    int format,
    long wallMillis,
    List<NodeDescriptor> members,
    List<SurveyedReplica> replicas,
    List<KeyValue> catalog,
    long lastObjectId) {

  public static Survey of(
      Identity identity, KnownCluster known, int format, long wallMillis, StoppedStore store) {
    List<SurveyedReplica> replicas = store.survey();
    List<KeyValue> catalog = new ArrayList<>();
    long lastId = 0;
    for (KeyValue entry : store.values(CatalogKeys.OBJECTS)) {
      Descriptor descriptor = descriptor(entry);
      lastId = Math.max(lastId, descriptor.id());
      if (descriptor instanceof TableDescriptor table && !table.isView()) {
        for (IndexDescriptor index : table.allIndexes()) {
          lastId = Math.max(lastId, index.id());
        }
      }
      if (!(descriptor instanceof RoleDescriptor)) {
        catalog.add(entry);
      }
    }
    List<NodeDescriptor> members =
        Stream.concat(identity.founders().stream(), known.members().stream()).toList();
    return new Survey(
        identity.clusterId(),
        identity.self(),
        format,
        wallMillis,
        members,
        replicas,
        catalog,
        lastId);
  }

  static Descriptor descriptor(KeyValue entry) {
    return DescriptorCodec.decode(Objects.requireNonNull(entry.value()));
  }
}
