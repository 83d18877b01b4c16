package io.massifdb.systemcatalog;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.context.SystemRelations;
import io.massifdb.systemcatalog.activity.MassifContention;
import io.massifdb.systemcatalog.activity.MassifLockWaits;
import io.massifdb.systemcatalog.activity.PgCursors;
import io.massifdb.systemcatalog.activity.PgLocks;
import io.massifdb.systemcatalog.activity.PgPreparedStatements;
import io.massifdb.systemcatalog.activity.PgPreparedXacts;
import io.massifdb.systemcatalog.activity.PgStatActivity;
import io.massifdb.systemcatalog.activity.PgStatProgressCopy;
import io.massifdb.systemcatalog.activity.PgStatProgressCreateIndex;
import io.massifdb.systemcatalog.activity.PgStatSsl;
import io.massifdb.systemcatalog.activity.PgWaitEvents;
import io.massifdb.systemcatalog.cluster.MassifClusterSettings;
import io.massifdb.systemcatalog.cluster.MassifDetours;
import io.massifdb.systemcatalog.cluster.MassifHistoryHolds;
import io.massifdb.systemcatalog.cluster.MassifHotRanges;
import io.massifdb.systemcatalog.cluster.MassifMetrics;
import io.massifdb.systemcatalog.cluster.MassifNodes;
import io.massifdb.systemcatalog.cluster.MassifPlacementViolations;
import io.massifdb.systemcatalog.cluster.MassifRanges;
import io.massifdb.systemcatalog.cluster.MassifRowTtl;
import io.massifdb.systemcatalog.cluster.MassifStorageKeys;
import io.massifdb.systemcatalog.cluster.MassifZones;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.extension.SearchCatalog;
import io.massifdb.systemcatalog.informationschema.InformationCatalogName;
import io.massifdb.systemcatalog.informationschema.InformationCharacterSets;
import io.massifdb.systemcatalog.informationschema.InformationCheckConstraints;
import io.massifdb.systemcatalog.informationschema.InformationCollations;
import io.massifdb.systemcatalog.informationschema.InformationColumns;
import io.massifdb.systemcatalog.informationschema.InformationConstraintUsage;
import io.massifdb.systemcatalog.informationschema.InformationDependencies;
import io.massifdb.systemcatalog.informationschema.InformationEnabledRoles;
import io.massifdb.systemcatalog.informationschema.InformationKeyColumnUsage;
import io.massifdb.systemcatalog.informationschema.InformationParameters;
import io.massifdb.systemcatalog.informationschema.InformationPrivileges;
import io.massifdb.systemcatalog.informationschema.InformationReferentialConstraints;
import io.massifdb.systemcatalog.informationschema.InformationRoles;
import io.massifdb.systemcatalog.informationschema.InformationRoutines;
import io.massifdb.systemcatalog.informationschema.InformationSchemata;
import io.massifdb.systemcatalog.informationschema.InformationSequences;
import io.massifdb.systemcatalog.informationschema.InformationTableConstraints;
import io.massifdb.systemcatalog.informationschema.InformationTables;
import io.massifdb.systemcatalog.informationschema.InformationTriggeredColumns;
import io.massifdb.systemcatalog.informationschema.InformationTriggers;
import io.massifdb.systemcatalog.informationschema.InformationTypeDescriptors;
import io.massifdb.systemcatalog.informationschema.InformationTypes;
import io.massifdb.systemcatalog.informationschema.InformationViews;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.partition.MassifTenantGroups;
import io.massifdb.systemcatalog.partition.PartitionCatalog;
import io.massifdb.systemcatalog.pgcatalog.MassifDisabledForeignKeys;
import io.massifdb.systemcatalog.pgcatalog.PgAggregate;
import io.massifdb.systemcatalog.pgcatalog.PgAmop;
import io.massifdb.systemcatalog.pgcatalog.PgAttrdef;
import io.massifdb.systemcatalog.pgcatalog.PgAttribute;
import io.massifdb.systemcatalog.pgcatalog.PgAuthMembers;
import io.massifdb.systemcatalog.pgcatalog.PgAuthid;
import io.massifdb.systemcatalog.pgcatalog.PgCast;
import io.massifdb.systemcatalog.pgcatalog.PgClass;
import io.massifdb.systemcatalog.pgcatalog.PgCollation;
import io.massifdb.systemcatalog.pgcatalog.PgConstraint;
import io.massifdb.systemcatalog.pgcatalog.PgDatabase;
import io.massifdb.systemcatalog.pgcatalog.PgDbRoleSetting;
import io.massifdb.systemcatalog.pgcatalog.PgDefaultAcl;
import io.massifdb.systemcatalog.pgcatalog.PgDepend;
import io.massifdb.systemcatalog.pgcatalog.PgDescription;
import io.massifdb.systemcatalog.pgcatalog.PgEnum;
import io.massifdb.systemcatalog.pgcatalog.PgEventTrigger;
import io.massifdb.systemcatalog.pgcatalog.PgGroup;
import io.massifdb.systemcatalog.pgcatalog.PgIndex;
import io.massifdb.systemcatalog.pgcatalog.PgIndexes;
import io.massifdb.systemcatalog.pgcatalog.PgLanguage;
import io.massifdb.systemcatalog.pgcatalog.PgLargeobjectMetadata;
import io.massifdb.systemcatalog.pgcatalog.PgMatviews;
import io.massifdb.systemcatalog.pgcatalog.PgNamespace;
import io.massifdb.systemcatalog.pgcatalog.PgOpclass;
import io.massifdb.systemcatalog.pgcatalog.PgOperator;
import io.massifdb.systemcatalog.pgcatalog.PgPolicies;
import io.massifdb.systemcatalog.pgcatalog.PgPolicy;
import io.massifdb.systemcatalog.pgcatalog.PgProc;
import io.massifdb.systemcatalog.pgcatalog.PgRange;
import io.massifdb.systemcatalog.pgcatalog.PgRewrite;
import io.massifdb.systemcatalog.pgcatalog.PgSequence;
import io.massifdb.systemcatalog.pgcatalog.PgSequences;
import io.massifdb.systemcatalog.pgcatalog.PgSettings;
import io.massifdb.systemcatalog.pgcatalog.PgShdepend;
import io.massifdb.systemcatalog.pgcatalog.PgShdescription;
import io.massifdb.systemcatalog.pgcatalog.PgStatisticExt;
import io.massifdb.systemcatalog.pgcatalog.PgTables;
import io.massifdb.systemcatalog.pgcatalog.PgTimezones;
import io.massifdb.systemcatalog.pgcatalog.PgTrigger;
import io.massifdb.systemcatalog.pgcatalog.PgType;
import io.massifdb.systemcatalog.pgcatalog.PgViews;
import io.massifdb.systemcatalog.replication.PgReplicationSlots;
import io.massifdb.systemcatalog.replication.PgStatReplication;
import io.massifdb.systemcatalog.replication.PgStatReplicationSlots;
import io.massifdb.systemcatalog.replication.PublicationCatalog;
import io.massifdb.systemcatalog.replication.SubscriptionCatalog;
import io.massifdb.systemcatalog.statistics.StatisticsViews;
import io.massifdb.systemcatalog.table.EmptyTable;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The registry of system tables. A new table is added here and to `columns.txt`. Immutable.
public final class SystemTables implements SystemRelations {
  /// Tables of pg_catalog about things that MassifDB does not have.
  private static final List<String> EMPTY =
      List.of(
          "pg_aios",
          "pg_amproc",
          "pg_conversion",
          "pg_foreign_data_wrapper",
          "pg_foreign_server",
          "pg_foreign_table",
          "pg_init_privs",
          "pg_largeobject",
          "pg_parameter_acl",
          "pg_rules",
          "pg_seclabel",
          "pg_seclabels",
          "pg_shseclabel",
          "pg_stat_io",
          "pg_stat_progress_analyze",
          "pg_stat_progress_basebackup",
          "pg_stat_progress_cluster",
          "pg_stat_progress_vacuum",
          "pg_stat_slru",
          "pg_stat_user_functions",
          "pg_stat_wal_receiver",
          "pg_stat_xact_user_functions",
          "pg_statistic_ext_data",
          "pg_stats_ext",
          "pg_stats_ext_exprs",
          "pg_transform",
          "pg_user_mapping",
          "pg_user_mappings");

  private static final List<String> EMPTY_INFORMATION =
      List.of(
          "_pg_foreign_data_wrappers",
          "_pg_foreign_servers",
          "_pg_foreign_table_columns",
          "_pg_foreign_tables",
          "_pg_user_mappings",
          "column_options",
          "foreign_data_wrapper_options",
          "foreign_data_wrappers",
          "foreign_server_options",
          "foreign_servers",
          "foreign_table_options",
          "foreign_tables",
          "transforms",
          "user_mapping_options",
          "user_mappings");

  private static final SystemTables STANDARD = new SystemTables();

  private final Map<List<String>, SystemTable> tables = new LinkedHashMap<>();

  private SystemTables() {
    for (SystemTable table : listed()) {
      if (tables.put(List.of(table.relation().schema(), table.name()), table) != null) {
        throw new AssertionError("two system tables of one name: " + table.name());
      }
    }
  }

  public static SystemTables standard() {
    return STANDARD;
  }

  @Override
  public Optional<SystemRelation> relation(String schema, String name, PostgresVersion version) {
    return ListedRelations.ALL.relation(schema, name, version);
  }

  /// Finds a table of any version.
  public Optional<SystemTable> find(String schema, String name) {
    return Optional.ofNullable(tables.get(List.of(schema, name)));
  }

  public Optional<SystemTable> findInPgCatalog(String name) {
    return find(SystemSchemas.PG_CATALOG, name);
  }

  public List<SystemTable> all() {
    return List.copyOf(tables.values());
  }

  private static List<SystemTable> listed() {
    List<SystemTable> tables = new ArrayList<>();
    tables.addAll(computed());
    tables.addAll(PgAuthid.withViews());
    tables.addAll(StatisticsViews.all());
    tables.addAll(PublicationCatalog.tables());
    tables.addAll(SubscriptionCatalog.tables());
    tables.addAll(PartitionCatalog.tables());
    tables.addAll(fixed());
    tables.addAll(ExtensionCatalog.tables());
    tables.addAll(SearchCatalog.tables());
    tables.addAll(information());
    tables.addAll(InformationCollations.tables());
    tables.addAll(InformationDependencies.tables());
    tables.addAll(InformationPrivileges.tables());
    tables.addAll(InformationTypes.tables());
    tables.addAll(InformationTypeDescriptors.tables());
    EMPTY.forEach(name -> tables.add(new EmptyTable(name)));
    EMPTY_INFORMATION.forEach(
        name -> tables.add(new EmptyTable(SystemSchemas.INFORMATION_SCHEMA, name)));
    return tables;
  }

  private static List<SystemTable> computed() {
    return List.of(
        new PgClass(),
        new PgAttribute(),
        new PgAttrdef(),
        new PgNamespace(),
        new PgType(),
        new PgEnum(),
        new PgEventTrigger(),
        new PgShdescription(),
        new PgStatisticExt(),
        new PgIndex(),
        new PgConstraint(),
        new PgCast(),
        new PgProc(),
        new PgAggregate(),
        new PgOperator(),
        new PgSequence(),
        new PgSequences(),
        new PgDepend(),
        PgDescription.TABLE,
        new PgRewrite(),
        new PgShdepend(),
        new PgDatabase(),
        new PgDbRoleSetting(),
        new PgDefaultAcl(),
        new PgAuthMembers(),
        new PgGroup(),
        new PgSettings(),
        new PgTables(),
        new PgTrigger(),
        new PgViews(),
        new PgMatviews(),
        new PgPolicy(),
        new PgPolicies(),
        new PgIndexes(),
        new PgStatActivity(),
        new PgStatSsl(),
        new PgWaitEvents(),
        new PgReplicationSlots(),
        new PgStatReplicationSlots(),
        new PgStatReplication(),
        new PgLocks(),
        new PgPreparedXacts(),
        new MassifLockWaits(),
        new MassifContention(),
        new PgStatProgressCopy(),
        new PgStatProgressCreateIndex(),
        new PgPreparedStatements(),
        new PgCursors(),
        new PgLargeobjectMetadata(),
        new PgTimezones("pg_timezone_names", true),
        new PgTimezones("pg_timezone_abbrevs", false),
        new MassifHistoryHolds(),
        new MassifRowTtl(),
        new MassifStorageKeys(),
        new MassifHotRanges(),
        new MassifZones(),
        new MassifTenantGroups(),
        new MassifDisabledForeignKeys(),
        new MassifPlacementViolations(),
        new MassifClusterSettings(),
        new MassifMetrics(),
        new MassifDetours(),
        new MassifNodes(),
        new MassifRanges());
  }

  private static List<SystemTable> fixed() {
    return List.of(
        PgOpclass.classes(),
        PgOpclass.families(),
        new PgAmop(),
        new PgCollation(),
        new PgRange(),
        new PgLanguage(),
        new FixedTable("pg_tablespace"));
  }

  private static List<SystemTable> information() {
    return List.of(
        new InformationCatalogName(),
        new InformationSchemata(),
        new InformationTables(),
        new InformationColumns(),
        new InformationRoutines(),
        new InformationParameters(),
        new InformationTriggers(),
        new InformationTriggeredColumns(),
        new InformationViews(),
        new InformationSequences(),
        new InformationTableConstraints(),
        new InformationKeyColumnUsage(),
        new InformationConstraintUsage("constraint_column_usage", true),
        new InformationConstraintUsage("constraint_table_usage", false),
        new InformationReferentialConstraints(),
        new InformationCheckConstraints(),
        new InformationCharacterSets(),
        new InformationEnabledRoles(),
        new InformationRoles("applicable_roles", false),
        new InformationRoles("administrable_role_authorizations", true));
  }
}
