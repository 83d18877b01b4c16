package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.zone.Zones;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;

/// The part of [Restoration] that restores a whole cluster, replacing the initial objects of a new
/// one.
public final class ClusterRestoration {
  private ClusterRestoration() {}

  static CatalogSnapshot of(
      Selection selection, IdMap ids, Renumbering renumbering, CatalogSnapshot target) {
    requireEmpty(target);
    CatalogSnapshot catalog = target;
    for (DatabaseDescriptor database : selection.chosen().databases()) {
      long found = target.database(database.name()).map(DatabaseDescriptor::id).orElse(0L);
      if (found != (ids.exists(database.id()) ? ids.id(database.id()) : 0)) {
        throw new SqlException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "database \"" + database.name() + "\" was created or dropped during the restore");
      }
      // The backup may have no schema "public".
      SchemaDescriptor first = target.schema(found, SystemSchemas.PUBLIC).orElse(null);
      catalog = first == null ? catalog : catalog.withoutSchema(first.id());
    }
    for (Descriptor old : selection.descriptors()) {
      Descriptor added = renumbering.of(old);
      if (added instanceof RoleDescriptor role && role.isBootstrap()) {
        added = withPassword(role, target);
      }
      catalog = catalog.with(new DescriptorChange(null, added.withVersion(1)));
    }
    catalog = catalog.at(selection.source().postgresVersion());
    return Zones.withClusterDefault(catalog, Zones.clusterDefault(selection.source()));
  }

  /// The cluster takes the backup's version of PostgreSQL like its other settings.
  static List<String> remarks(Selection selection, CatalogSnapshot target) {
    PostgresVersion saved = selection.source().postgresVersion();
    PostgresVersion present = target.postgresVersion();
    String setting = PostgresVersion.SETTING.name();
    if (saved == present) {
      return List.of();
    }
    return List.of("%s changes from %s to the backup's %s".formatted(setting, present, saved));
  }

  /// The backup of an insecure cluster must not lock the operator out of a secure one.
  private static RoleDescriptor withPassword(RoleDescriptor superuser, CatalogSnapshot target) {
    return superuser.scramVerifier() != null
        ? superuser
        : superuser.withScramVerifier(target.role(superuser.id()).orElseThrow().scramVerifier());
  }

  private static void requireEmpty(CatalogSnapshot target) {
    for (DatabaseDescriptor database : target.databases()) {
      if (!database.name().equals("massif") && !database.name().equals("postgres")) {
        throw notEmpty("database \"" + database.name() + "\"");
      }
    }
    for (Relation relation : target.relations()) {
      if (!Selection.isTemporary(relation.schemaId(), target)) {
        throw notEmpty(Selection.describe(relation, target));
      }
    }
    for (SchemaDescriptor schema : target.schemas()) {
      if (!schema.name().equals(SystemSchemas.PUBLIC) && !CatalogNames.isTemporary(schema.name())) {
        throw notEmpty("schema \"" + schema.name() + "\"");
      }
    }
    for (RoleDescriptor role : target.roles()) {
      if (role.id() >= SystemSchemas.FIRST_USER_OID) {
        throw notEmpty("role \"" + role.name() + "\"");
      }
    }
  }

  public static SqlException notEmpty(String object) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot restore a cluster into one that has " + object,
        null,
        "Restore into a new cluster, or use RESTORE DATABASE or RESTORE TABLE.");
  }
}
