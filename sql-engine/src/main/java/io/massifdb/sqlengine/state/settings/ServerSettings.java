package io.massifdb.sqlengine.state.settings;

import static io.massifdb.sqlengine.state.settings.ServerSetting.Context.INTERNAL;
import static io.massifdb.sqlengine.state.settings.ServerSetting.Context.LOGIN;
import static io.massifdb.sqlengine.state.settings.ServerSetting.Context.RELOAD;
import static io.massifdb.sqlengine.state.settings.ServerSetting.Context.START;
import static io.massifdb.sqlengine.state.settings.ServerSetting.Context.SUPERUSER_LOGIN;

import io.massifdb.sqlengine.state.settings.ServerSetting.Context;
import io.massifdb.sqlengine.state.statistics.AnalysisRule;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings of PostgreSQL's server that have a true value in MassifDB, or whose feature is off.
/// Those that tune a part that MassifDB lacks, such as `checkpoint_timeout`, are left out, because
/// any number would mislead. So are the paths of the node, since every role can read all settings.
public final class ServerSettings {
  /// Describes the settings that only say that a feature is off.
  public static final String OFF = "MassifDB does not do this";

  private static final Map<String, ServerSetting> ALL = new LinkedHashMap<>();

  static {
    ofTheNode();
    ofMaintenance();
    ofLimits();
    thatAreOff();
  }

  private ServerSettings() {}

  static Collection<ServerSetting> all() {
    return ALL.values();
  }

  /// @param key the name in lower case
  static @Nullable ServerSetting find(String key) {
    return ALL.get(key);
  }

  /// A node gives a client's session its own values of the first group.
  private static void ofTheNode() {
    add(START, "port integer 0", "The node's SQL port; 0 if it has none");
    add(START, "listen_addresses string ''", "The address of the node's SQL port");
    add(START, "max_connections integer 1000", "Most connections of a node");
    add(START, "max_wal_senders integer 1000", "Change streams count in max_connections");
    add(START, "superuser_reserved_connections integer 3", "Connections kept for superusers");
    add(START, "shared_buffers integer 0 8kB", "The node's block cache");
    add(RELOAD, "authentication_timeout integer 30 s", "Longest time of a login");
    add(RELOAD, "ssl bool off", "Whether TLS is on");
    add(RELOAD, "fsync bool on", "Whether commits are synced to disk; off for a mem: database");

    add(RELOAD, "ssl_min_protocol_version enum TLSv1.2", "Oldest version of TLS");
    add(RELOAD, "ssl_max_protocol_version enum TLSv1.3", "Newest version of TLS");
    add(RELOAD, "log_destination string stderr", "Where a node logs");
    add(RELOAD, "log_timezone string UTC", "Time zone of the log");
    add(INTERNAL, "data_checksums bool on", "Stored data has checksums");
    add(START, "wal_level enum logical", "Changes can always be streamed");
  }

  private static void ofMaintenance() {
    add(RELOAD, "autovacuum bool on", "Tables are analysed and garbage is collected by themselves");
    add(
        RELOAD,
        "autovacuum_naptime integer " + AnalysisRule.INTERVAL.toSeconds() + " s",
        "How often a node looks for tables to analyse");
    add(
        RELOAD,
        "autovacuum_analyze_threshold integer " + AnalysisRule.CHANGES_MIN,
        "Changed rows above which a table is analysed");
    add(
        RELOAD,
        "autovacuum_analyze_scale_factor real " + AnalysisRule.CHANGES_SHARE,
        "The share of a table's rows that is added to that threshold");
    add(RELOAD, "autovacuum_max_workers integer 1", "Tables that a node analyses at once");
    for (String line :
        List.of(
            "autovacuum_vacuum_threshold integer 0",
            "autovacuum_vacuum_scale_factor real 0",
            "autovacuum_vacuum_max_threshold integer -1",
            "autovacuum_vacuum_insert_threshold integer -1",
            "autovacuum_vacuum_insert_scale_factor real 0")) {
      add(RELOAD, line, "Garbage is collected by its age, whatever the number of rows");
    }
  }

  private static void ofLimits() {
    add(
        START,
        "max_locks_per_transaction integer " + Integer.MAX_VALUE,
        "A transaction may lock any number of tables");
    add(START, "track_activity_query_size integer 1024 B", "Length of pg_stat_activity.query");
    add(START, "pg_stat_statements.max integer 5000", "Most statements that a node keeps count of");
    add(
        RELOAD,
        "max_slot_wal_keep_size integer -1 MB",
        "Slots are limited by time, in the cluster setting replication.max_slot_lag");
    showing("sql.max_prepared_transactions", SettingDefinition.MAX_PREPARED + " integer 1000");
    showing("replication.max_slots", "max_replication_slots integer 64");
  }

  private static void thatAreOff() {
    off(
        INTERNAL,
        """
        debug_assertions bool off
        huge_pages_status enum off
        num_os_semaphores integer 0
        shared_memory_size integer 0 MB
        shared_memory_size_in_huge_pages integer -1
        """);
    off(
        START,
        """
        archive_mode enum off
        bonjour bool off
        bonjour_name string ''
        cluster_name string ''
        config_file string ''
        data_sync_retry bool off
        debug_io_direct string ''
        external_pid_file string ''
        hba_file string ''
        hot_standby bool off
        huge_pages enum off
        ident_file string ''
        ignore_invalid_pages bool off
        jit_provider string ''
        logging_collector bool off
        min_dynamic_shared_memory integer 0 MB
        recovery_target string ''
        recovery_target_lsn string ''
        recovery_target_name string ''
        recovery_target_time string ''
        recovery_target_xid string ''
        reserved_connections integer 0
        shared_preload_libraries string ''
        trace_connection_negotiation bool off
        track_commit_timestamp bool off
        unix_socket_directories string ''
        unix_socket_group string ''
        wal_log_hints bool off
        """);
    off(
        RELOAD,
        """
        allow_alter_system bool off
        archive_cleanup_command string ''
        archive_command string ''
        archive_library string ''
        archive_timeout integer 0 s
        bgwriter_flush_after integer 0 8kB
        bgwriter_lru_maxpages integer 0
        checkpoint_flush_after integer 0 8kB
        checkpoint_warning integer 0 s
        full_page_writes bool off
        gss_accept_delegation bool off
        hot_standby_feedback bool off
        krb_caseins_users bool off
        krb_server_keyfile string ''
        log_autovacuum_min_duration integer -1 ms
        log_checkpoints bool off
        log_hostname bool off
        log_recovery_conflict_waits bool off
        log_rotation_age integer 0 min
        log_rotation_size integer 0 kB
        log_startup_progress_interval integer 0 ms
        log_truncate_on_rotation bool off
        max_parallel_apply_workers_per_subscription integer 0
        oauth_validator_libraries string ''
        pg_stat_statements.save bool off
        pre_auth_delay integer 0 s
        primary_conninfo string ''
        primary_slot_name string ''
        recovery_end_command string ''
        recovery_min_apply_delay integer 0 ms
        recovery_prefetch enum off
        restart_after_crash bool off
        restore_command string ''
        send_abort_for_crash bool off
        send_abort_for_kill bool off
        ssl_dh_params_file string ''
        ssl_passphrase_command string ''
        ssl_passphrase_command_supports_reload bool off
        summarize_wal bool off
        sync_replication_slots bool off
        synchronized_standby_slots string ''
        synchronous_standby_names string ''
        wal_keep_size integer 0 MB
        wal_receiver_create_temp_slot bool off
        """);
    off(
        LOGIN,
        """
        ignore_system_indexes bool off
        post_auth_delay integer 0 s
        """);
    off(
        SUPERUSER_LOGIN,
        """
        jit_debugging_support bool off
        jit_profiling_support bool off
        log_connections string ''
        log_disconnections bool off
        """);
  }

  private static void off(Context context, String lines) {
    lines.lines().forEach(line -> add(context, line, OFF));
  }

  private static void showing(String clusterSetting, String line) {
    add(START, line, clusterSetting, "Shows the cluster setting " + clusterSetting);
  }

  private static void add(Context context, String line, String description) {
    add(context, line, null, description);
  }

  /// @param line the name, the type, the value, and the unit if there is one
  private static void add(
      Context context, String line, @Nullable String clusterSetting, String description) {
    List<String> words = List.of(line.split(" "));
    ALL.put(
        words.getFirst(),
        new ServerSetting(
            words.getFirst(),
            context,
            words.get(1),
            words.get(2).replace("''", ""),
            words.size() > 3 ? words.get(3) : null,
            clusterSetting,
            description));
  }
}
