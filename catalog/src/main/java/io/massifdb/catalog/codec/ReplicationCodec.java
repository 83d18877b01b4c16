package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.DescriptorCodec.map;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.proto.CatalogProto;
import java.util.Optional;
import java.util.Set;

/// The part of [DescriptorCodec] about publications and replica identities.
final class ReplicationCodec {
  private ReplicationCodec() {}

  static CatalogProto.Publication encode(Publication publication) {
    CatalogProto.Publication.Builder message =
        CatalogProto.Publication.newBuilder()
            .setId(publication.id())
            .setName(publication.name())
            .setOwner(publication.owner().storedName())
            .setOwnerId(publication.owner().roleId())
            .setAllTables(publication.allTables())
            .setViaRoot(publication.viaRoot())
            .setGeneratedColumns(publication.generatedColumns());
    for (Publication.Action action : publication.actions()) {
      message.addActions(CatalogProto.Publication.Action.valueOf(action.name()));
    }
    for (Publication.InSchema schema : publication.schemas()) {
      message.addSchemasBuilder().setId(schema.id()).setSchemaId(schema.schemaId());
    }
    return message.build();
  }

  static Publication decode(CatalogProto.Publication message) {
    return new Publication(
        message.getId(),
        message.getName(),
        new Owner(message.getOwnerId(), message.getOwner()),
        message.getAllTables(),
        Set.copyOf(map(message.getActionsList(), it -> Publication.Action.valueOf(it.name()))),
        map(message.getSchemasList(), it -> new Publication.InSchema(it.getId(), it.getSchemaId())),
        message.getViaRoot(),
        message.getGeneratedColumns());
  }

  static CatalogProto.Replication encode(TableReplication replication) {
    CatalogProto.Replication.Builder message =
        CatalogProto.Replication.newBuilder()
            .setIdentity(CatalogProto.Replication.Identity.valueOf(replication.identity().name()))
            .setIndexName(replication.indexName());
    for (TableReplication.Membership membership : replication.memberships()) {
      CatalogProto.Replication.Membership.Builder added =
          message
              .addMembershipsBuilder()
              .setId(membership.id())
              .setPublicationId(membership.publicationId())
              .addAllColumnIds(membership.columnIds());
      Optional.ofNullable(membership.filterSql()).ifPresent(added::setFilterSql);
    }
    return message.build();
  }

  static TableReplication decode(CatalogProto.Replication message) {
    return new TableReplication(
        TableReplication.Identity.valueOf(message.getIdentity().name()),
        message.getIndexName(),
        map(
            message.getMembershipsList(),
            it ->
                new TableReplication.Membership(
                    it.getId(),
                    it.getPublicationId(),
                    it.getColumnIdsList(),
                    it.hasFilterSql() ? it.getFilterSql() : null)));
  }
}
