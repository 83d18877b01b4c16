package io.massifdb.server.recovery;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.cluster.recovery.Survey;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.rangestore.recovery.StoppedStore;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Adds the SQL catalog to a recovery. Surveys and plans carry its entries without decoding them.
public final class CatalogRecovery {
  private CatalogRecovery() {}

  public static Survey survey(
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

  /// @throws IllegalStateException if no plan can be made of the surveys
  public static RecoveryPlan plan(List<Survey> surveys) {
    return new RecoveryPlan(surveys, CatalogKeys.OBJECTS);
  }

  /// Returns the catalog with which the recovered cluster starts, without its roles.
  static CatalogSnapshot catalog(RecoveryPlan plan) {
    CatalogSnapshot read = CatalogSnapshot.empty();
    for (KeyValue entry : plan.catalog()) {
      read = read.with(new DescriptorChange(null, descriptor(entry)));
    }
    return read;
  }

  private static Descriptor descriptor(KeyValue entry) {
    return DescriptorCodec.decode(Objects.requireNonNull(entry.value()));
  }
}
