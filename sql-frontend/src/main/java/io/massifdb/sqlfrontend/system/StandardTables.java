package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.system.activity.MassifContention;
import io.massifdb.sqlfrontend.system.activity.MassifLockWaits;
import io.massifdb.sqlfrontend.system.activity.PgLocks;
import io.massifdb.sqlfrontend.system.activity.PgStatSsl;
import io.massifdb.sqlfrontend.system.extension.ExtensionCatalog;
import io.massifdb.sqlfrontend.system.extension.SearchCatalog;
import io.massifdb.sqlfrontend.system.informationschema.InformationCatalogName;
import io.massifdb.sqlfrontend.system.informationschema.InformationCharacterSets;
import io.massifdb.sqlfrontend.system.informationschema.InformationCheckConstraints;
import io.massifdb.sqlfrontend.system.informationschema.InformationCollations;
import io.massifdb.sqlfrontend.system.informationschema.InformationColumnPrivileges;
import io.massifdb.sqlfrontend.system.informationschema.InformationColumns;
import io.massifdb.sqlfrontend.system.informationschema.InformationConstraintColumnUsage;
import io.massifdb.sqlfrontend.system.informationschema.InformationConstraintTableUsage;
import io.massifdb.sqlfrontend.system.informationschema.InformationDomains;
import io.massifdb.sqlfrontend.system.informationschema.InformationEnabledRoles;
import io.massifdb.sqlfrontend.system.informationschema.InformationKeyColumnUsage;
import io.massifdb.sqlfrontend.system.informationschema.InformationReferentialConstraints;
import io.massifdb.sqlfrontend.system.informationschema.InformationRoles;
import io.massifdb.sqlfrontend.system.informationschema.InformationSchemata;
import io.massifdb.sqlfrontend.system.informationschema.InformationSequences;
import io.massifdb.sqlfrontend.system.informationschema.InformationTableConstraints;
import io.massifdb.sqlfrontend.system.informationschema.InformationTablePrivileges;
import io.massifdb.sqlfrontend.system.informationschema.InformationTables;
import io.massifdb.sqlfrontend.system.informationschema.InformationTriggeredColumns;
import io.massifdb.sqlfrontend.system.informationschema.InformationTriggers;
import io.massifdb.sqlfrontend.system.informationschema.InformationViews;
import io.massifdb.sqlfrontend.system.partition.PartitionCatalog;
import io.massifdb.sqlfrontend.system.pgcatalog.PgAttrdef;
import io.massifdb.sqlfrontend.system.pgcatalog.PgAttribute;
import io.massifdb.sqlfrontend.system.pgcatalog.PgAuthMembers;
import io.massifdb.sqlfrontend.system.pgcatalog.PgAuthid;
import io.massifdb.sqlfrontend.system.pgcatalog.PgCast;
import io.massifdb.sqlfrontend.system.pgcatalog.PgClass;
import io.massifdb.sqlfrontend.system.pgcatalog.PgCollation;
import io.massifdb.sqlfrontend.system.pgcatalog.PgConstraint;
import io.massifdb.sqlfrontend.system.pgcatalog.PgCursors;
import io.massifdb.sqlfrontend.system.pgcatalog.PgDatabase;
import io.massifdb.sqlfrontend.system.pgcatalog.PgDbRoleSetting;
import io.massifdb.sqlfrontend.system.pgcatalog.PgDefaultAcl;
import io.massifdb.sqlfrontend.system.pgcatalog.PgDepend;
import io.massifdb.sqlfrontend.system.pgcatalog.PgDescription;
import io.massifdb.sqlfrontend.system.pgcatalog.PgEnum;
import io.massifdb.sqlfrontend.system.pgcatalog.PgGroup;
import io.massifdb.sqlfrontend.system.pgcatalog.PgIndex;
import io.massifdb.sqlfrontend.system.pgcatalog.PgIndexes;
import io.massifdb.sqlfrontend.system.pgcatalog.PgLanguage;
import io.massifdb.sqlfrontend.system.pgcatalog.PgLargeobjectMetadata;
import io.massifdb.sqlfrontend.system.pgcatalog.PgMatviews;
import io.massifdb.sqlfrontend.system.pgcatalog.PgNamespace;
import io.massifdb.sqlfrontend.system.pgcatalog.PgOpclass;
import io.massifdb.sqlfrontend.system.pgcatalog.PgOperator;
import io.massifdb.sqlfrontend.system.pgcatalog.PgPolicies;
import io.massifdb.sqlfrontend.system.pgcatalog.PgPolicy;
import io.massifdb.sqlfrontend.system.pgcatalog.PgPreparedStatements;
import io.massifdb.sqlfrontend.system.pgcatalog.PgProc;
import io.massifdb.sqlfrontend.system.pgcatalog.PgRange;
import io.massifdb.sqlfrontend.system.pgcatalog.PgRewrite;
import io.massifdb.sqlfrontend.system.pgcatalog.PgRoles;
import io.massifdb.sqlfrontend.system.pgcatalog.PgSequence;
import io.massifdb.sqlfrontend.system.pgcatalog.PgSequences;
import io.massifdb.sqlfrontend.system.pgcatalog.PgSettings;
import io.massifdb.sqlfrontend.system.pgcatalog.PgShadow;
import io.massifdb.sqlfrontend.system.pgcatalog.PgStatActivity;
import io.massifdb.sqlfrontend.system.pgcatalog.PgStatProgressCopy;
import io.massifdb.sqlfrontend.system.pgcatalog.PgStatProgressCreateIndex;
import io.massifdb.sqlfrontend.system.pgcatalog.PgTables;
import io.massifdb.sqlfrontend.system.pgcatalog.PgTimezones;
import io.massifdb.sqlfrontend.system.pgcatalog.PgTrigger;
import io.massifdb.sqlfrontend.system.pgcatalog.PgType;
import io.massifdb.sqlfrontend.system.pgcatalog.PgUser;
import io.massifdb.sqlfrontend.system.pgcatalog.PgViews;
import io.massifdb.sqlfrontend.system.placement.MassifPlacementViolations;
import io.massifdb.sqlfrontend.system.placement.MassifZones;
import io.massifdb.sqlfrontend.system.replication.PgReplicationSlots;
import io.massifdb.sqlfrontend.system.replication.PgStatReplication;
import io.massifdb.sqlfrontend.system.replication.PublicationCatalog;
import io.massifdb.sqlfrontend.system.routine.InformationParameters;
import io.massifdb.sqlfrontend.system.routine.InformationRoutinePrivileges;
import io.massifdb.sqlfrontend.system.routine.InformationRoutines;
import io.massifdb.sqlfrontend.system.routine.PgAggregate;
import io.massifdb.sqlfrontend.system.statistics.StatisticsViews;
import java.util.ArrayList;
import java.util.List;

/// The list of all system tables. A new table is added here and to `columns.txt`.
final class StandardTables {
  private StandardTables() {}

  static List<SystemTable> all() {
    List<SystemTable> tables = new ArrayList<>();
    tables.addAll(computed());
    tables.addAll(StatisticsViews.all());
    tables.addAll(PublicationCatalog.tables());
    tables.addAll(PartitionCatalog.tables());
    tables.addAll(fixed());
    tables.addAll(ExtensionCatalog.tables());
    tables.addAll(SearchCatalog.tables());
    tables.addAll(information());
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
        new PgIndex(),
        new PgConstraint(),
        new PgCast(),
        new PgProc(),
        new PgAggregate(),
        new PgOperator(),
        new PgSequence(),
        new PgSequences(),
        new PgDepend(),
        new PgDescription(),
        new PgRewrite(),
        new PgDatabase(),
        new PgDbRoleSetting(),
        new PgDefaultAcl(),
        new PgAuthid(),
        new PgAuthMembers(),
        new PgRoles(),
        new PgShadow(),
        new PgUser(),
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
        new PgReplicationSlots(),
        new PgStatReplication(),
        new PgLocks(),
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
        new MassifStorageKeys(),
        new MassifHotRanges(),
        new MassifZones(),
        new MassifPlacementViolations(),
        new MassifClusterSettings(),
        new MassifMetrics(),
        new MassifNodes(),
        new MassifRanges());
  }

  private static List<SystemTable> fixed() {
    return List.of(
        PgOpclass.classes(),
        PgOpclass.families(),
        new FixedTable("pg_amop"),
        new FixedTable("pg_am"),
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
        new InformationDomains(),
        new InformationRoutines(),
        new InformationParameters(),
        new InformationRoutinePrivileges("routine_privileges", false),
        new InformationRoutinePrivileges("role_routine_grants", true),
        new InformationTriggers(),
        new InformationTriggeredColumns(),
        new InformationViews(),
        new InformationSequences(),
        new InformationTableConstraints(),
        new InformationKeyColumnUsage(),
        new InformationConstraintColumnUsage(),
        new InformationConstraintTableUsage(),
        new InformationReferentialConstraints(),
        new InformationCheckConstraints(),
        new InformationCharacterSets(),
        new InformationCollations(),
        new InformationEnabledRoles(),
        new InformationRoles("applicable_roles", false),
        new InformationRoles("administrable_role_authorizations", true),
        new InformationTablePrivileges("table_privileges", false),
        new InformationTablePrivileges("role_table_grants", true),
        new InformationColumnPrivileges("column_privileges", false),
        new InformationColumnPrivileges("role_column_grants", true));
  }

  /// Tables of pg_catalog about things that MassifDB does not have.
  private static final List<String> EMPTY =
      List.of(
          "pg_amproc",
          "pg_conversion",
          "pg_event_trigger",
          "pg_foreign_data_wrapper",
          "pg_foreign_server",
          "pg_foreign_table",
          "pg_init_privs",
          "pg_largeobject",
          "pg_parameter_acl",
          "pg_prepared_xacts",
          "pg_replication_origin",
          "pg_rules",
          "pg_seclabel",
          "pg_seclabels",
          "pg_shdepend",
          "pg_shdescription",
          "pg_shseclabel",
          "pg_stat_progress_analyze",
          "pg_stat_progress_basebackup",
          "pg_stat_progress_cluster",
          "pg_stat_progress_vacuum",
          "pg_stat_replication_slots",
          "pg_stat_slru",
          "pg_stat_subscription",
          "pg_stat_subscription_stats",
          "pg_stat_user_functions",
          "pg_stat_wal_receiver",
          "pg_stat_xact_user_functions",
          "pg_statistic_ext",
          "pg_subscription",
          "pg_transform",
          "pg_user_mapping",
          "pg_user_mappings");

  private static final List<String> EMPTY_INFORMATION =
      List.of("domain_constraints", "foreign_tables", "user_defined_types");
}
