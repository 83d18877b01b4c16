package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.DescriptorCodec.map;

import io.massifdb.catalog.descriptor.ZoneConfiguration;
import io.massifdb.catalog.proto.CatalogProto.Zone;
import io.massifdb.kvapi.placement.Constraint;
import io.massifdb.kvapi.placement.Requirement;
import java.util.List;
import java.util.Optional;

/// The part of [DescriptorCodec] about zone configurations.
final class ZoneCodec {
  private ZoneCodec() {}

  static Zone encode(ZoneConfiguration zone) {
    Zone.Builder message = Zone.newBuilder();
    Optional.ofNullable(zone.replicas()).ifPresent(message::setReplicas);
    Optional.ofNullable(zone.constraints()).ifPresent(it -> message.setConstraints(encodeAll(it)));
    Optional.ofNullable(zone.leasePreferences())
        .ifPresent(it -> message.setLeasePreferences(encodeAll(it)));
    Optional.ofNullable(zone.gcTtlSeconds()).ifPresent(message::setGcTtlSeconds);
    return message.build();
  }

  static ZoneConfiguration decode(Zone zone) {
    return new ZoneConfiguration(
        zone.hasReplicas() ? Integer.valueOf(zone.getReplicas()) : null,
        zone.hasConstraints() ? decodeAll(zone.getConstraints()) : null,
        zone.hasLeasePreferences() ? decodeAll(zone.getLeasePreferences()) : null,
        zone.hasGcTtlSeconds() ? Integer.valueOf(zone.getGcTtlSeconds()) : null);
  }

  private static Zone.Requirements encodeAll(List<Requirement> requirements) {
    Zone.Requirements.Builder all = Zone.Requirements.newBuilder();
    for (Requirement requirement : requirements) {
      Zone.Requirement.Builder one =
          all.addRequirementsBuilder().setReplicas(requirement.replicas());
      for (Constraint constraint : requirement.constraints()) {
        one.addConstraintsBuilder()
            .setRequired(constraint.required())
            .setTier(Zone.Constraint.Tier.valueOf(constraint.tier().name()))
            .setName(constraint.name());
      }
    }
    return all.build();
  }

  private static List<Requirement> decodeAll(Zone.Requirements all) {
    return map(
        all.getRequirementsList(),
        it ->
            new Requirement(
                map(it.getConstraintsList(), ZoneCodec::decodeConstraint), it.getReplicas()));
  }

  private static Constraint decodeConstraint(Zone.Constraint constraint) {
    return new Constraint(
        constraint.getRequired(),
        Constraint.Tier.valueOf(constraint.getTier().name()),
        constraint.getName());
  }
}
