package io.massifdb.expression.ignored;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The table behind [PostgresSetting]. A line has the name, type and default of PostgreSQL's
/// `pg_settings`, then the words of an enum, or the bounds and unit of a number.
final class PostgresSettings {
  private static final String C_LOCALE = "|C|POSIX|C\\.UTF-?8";
  private static final String C_OR_ENGLISH = C_LOCALE + "|en_US(\\.UTF-?8)?";

  private final List<PostgresSetting> settings = new ArrayList<>();

  private PostgresSettings() {}

  static List<PostgresSetting> all() {
    PostgresSettings table = new PostgresSettings();
    table.thatChangeResults();
    table.thatHaveNoEffect();
    table.ofVectorIndexes();
    table.add("log_min_duration_statement integer -1 -1 max ms", null, null);
    table.add("plan_cache_mode enum auto auto,force_generic_plan,force_custom_plan", null, null);
    // The server checks no cleartext password against a verifier with more iterations.
    table.add("scram_iterations integer 4096 1 1000000", null, null);
    return List.copyOf(table.settings);
  }

  private void thatChangeResults() {
    only("off", "allow_in_place_tablespaces bool off");
    only("off", "allow_system_table_mods bool off");
    only("on", "array_nulls bool on");
    only("safe_encoding|on", "backslash_quote enum safe_encoding safe_encoding,on,off");
    only("off", "default_with_oids bool off");
    only("off", "exit_on_error bool off");
    only("off", "ignore_checksum_failure bool off");
    only(C_OR_ENGLISH, "lc_messages string C.UTF-8");
    only(C_LOCALE, "lc_monetary string C.UTF-8");
    only(C_OR_ENGLISH, "lc_numeric string C.UTF-8");
    only(C_OR_ENGLISH, "lc_time string C.UTF-8");
    only("off", "lo_compat_privileges bool off");
    only("", "local_preload_libraries string ''");
    only("scram-sha-256", "password_encryption enum scram-sha-256 md5,scram-sha-256");
    only("off", "quote_all_identifiers bool off");
    only("0", "ssl_renegotiation_limit integer 0 0 0");
    only("", "restrict_nonsystem_relation_kind string ''");
    only("", "session_preload_libraries string ''");
    only("origin|local|replica", "session_replication_role enum origin origin,replica,local");
    only("|pg_default", "temp_tablespaces string ''");
    only("Default", "timezone_abbreviations string Default");
    only("off", "zero_damaged_pages bool off");
  }

  private void ofVectorIndexes() {
    add("hnsw.ef_search integer 40 1 1000", null, null);
    add("ivfflat.probes integer 1 1 32768", null, null);
    ignored(
        Ignored.ITERATIVE_SCAN,
        """
        hnsw.iterative_scan enum off off,relaxed_order,strict_order
        hnsw.max_scan_tuples integer 20000 1 max
        hnsw.scan_mem_multiplier real 1 1 1000
        ivfflat.iterative_scan enum off off,relaxed_order
        ivfflat.max_probes integer 32768 1 32768
        """);
  }

  private void thatHaveNoEffect() {
    ignored(
        Ignored.PLANNER_SETTING,
        """
        constraint_exclusion enum partition partition,on,off
        cpu_index_tuple_cost real 0.005 0 max
        cpu_operator_cost real 0.0025 0 max
        cpu_tuple_cost real 0.01 0 max
        cursor_tuple_fraction real 0.1 0 1
        debug_parallel_query enum off off,on,regress
        effective_cache_size integer 524288 1 max 8kB
        enable_async_append bool on
        enable_directbinding bool on
        enable_distinct_reordering bool on
        enable_gathermerge bool on
        enable_group_by_reordering bool on
        enable_incremental_sort bool on
        enable_material bool on
        enable_memoize bool on
        enable_parallel_append bool on
        enable_parallel_hash bool on
        enable_partition_pruning bool on
        enable_partitionwise_aggregate bool off
        enable_partitionwise_join bool off
        enable_presorted_aggregate bool on
        enable_self_join_elimination bool on
        enable_tidscan bool on
        force_parallel_mode enum off off,on,regress
        from_collapse_limit integer 8 1 max
        geqo_effort integer 5 1 10
        geqo_generations integer 0 0 max
        geqo_pool_size integer 0 0 max
        geqo_seed real 0 0 1
        geqo_selection_bias real 2 1.5 2
        geqo_threshold integer 12 2 max
        jit_above_cost real 100000 -1 max
        jit_expressions bool on
        jit_inline_above_cost real 500000 -1 max
        jit_optimize_above_cost real 500000 -1 max
        jit_tuple_deforming bool on
        join_collapse_limit integer 8 1 max
        max_parallel_maintenance_workers integer 2 0 1024
        max_parallel_workers integer 8 0 1024
        max_parallel_workers_per_gather integer 2 0 1024
        min_parallel_index_scan_size integer 64 0 715827882 8kB
        min_parallel_table_scan_size integer 1024 0 715827882 8kB
        parallel_leader_participation bool on
        parallel_setup_cost real 1000 0 max
        parallel_tuple_cost real 0.1 0 max
        random_page_cost real 4 0 max
        recursive_worktable_factor real 10 0.001 1e+06
        seq_page_cost real 1 0 max
        """);
    ignored(
        Ignored.TUNING_SETTING,
        """
        backend_flush_after integer 0 0 256 8kB
        client_connection_check_interval integer 0 0 max ms
        commit_delay integer 0 0 100000
        commit_siblings integer 5 0 1000
        deadlock_timeout integer 1000 1 max ms
        default_statistics_target integer 100 1 10000
        default_toast_compression enum pglz pglz,lz4
        dynamic_library_path string $libdir
        effective_io_concurrency integer 1 0 1000
        extension_control_path string $system
        file_copy_method enum copy copy,clone
        gin_fuzzy_search_limit integer 0 0 max
        gin_pending_list_limit integer 4096 64 max kB
        hash_mem_multiplier real 2 1 1000
        io_combine_limit integer 16 1 128 8kB
        logical_decoding_work_mem integer 65536 64 max kB
        maintenance_io_concurrency integer 10 0 1000
        maintenance_work_mem integer 65536 64 max kB
        max_stack_depth integer 2048 100 max kB
        tcp_keepalives_count integer 0 0 max
        tcp_keepalives_idle integer 0 0 max s
        tcp_keepalives_interval integer 0 0 max s
        tcp_user_timeout integer 0 0 max ms
        temp_buffers integer 1024 100 1073741823 8kB
        temp_file_limit integer -1 -1 max kB
        vacuum_buffer_usage_limit integer 2048 0 16777216 kB
        vacuum_cost_delay real 0 0 100 ms
        vacuum_cost_limit integer 200 1 10000
        vacuum_cost_page_dirty integer 20 0 10000
        vacuum_cost_page_hit integer 1 0 10000
        vacuum_cost_page_miss integer 2 0 10000
        vacuum_failsafe_age integer 1600000000 0 2100000000
        vacuum_freeze_min_age integer 50000000 0 1000000000
        vacuum_freeze_table_age integer 150000000 0 2000000000
        vacuum_max_eager_freeze_failure_rate real 0.03 0 1
        vacuum_multixact_failsafe_age integer 1600000000 0 2100000000
        vacuum_multixact_freeze_min_age integer 5000000 0 1000000000
        vacuum_multixact_freeze_table_age integer 150000000 0 2000000000
        vacuum_truncate bool on
        wal_compression enum off pglz,lz4,zstd,on,off
        wal_init_zero bool on
        wal_recycle bool on
        wal_sender_timeout integer 60000 0 max ms
        wal_skip_threshold integer 2048 0 max kB
        """);
    ignored(
        Ignored.DIAGNOSTIC_SETTING,
        """
        backtrace_functions string ''
        compute_query_id enum auto auto,regress,on,off
        debug_discard_caches integer 0 0 0
        debug_logical_replication_streaming enum buffered buffered,immediate
        debug_pretty_print bool on
        debug_print_parse bool off
        debug_print_plan bool off
        debug_print_rewritten bool off
        icu_validation_level enum warning disabled,debug5,debug4,debug3,debug2,debug1,log,notice,warning,error
        jit_dump_bitcode bool off
        log_duration bool off
        log_error_verbosity enum default terse,default,verbose
        log_executor_stats bool off
        log_lock_failures bool off
        log_lock_waits bool off
        log_min_duration_sample integer -1 -1 max ms
        log_min_error_statement enum error debug5,debug4,debug3,debug2,debug1,info,notice,warning,error,log,fatal,panic
        log_min_messages enum warning debug5,debug4,debug3,debug2,debug1,info,notice,warning,error,log,fatal,panic
        log_parameter_max_length integer -1 -1 1073741823 B
        log_parameter_max_length_on_error integer 0 -1 1073741823 B
        log_parser_stats bool off
        log_planner_stats bool off
        log_replication_commands bool off
        log_statement enum none none,ddl,mod,all
        log_statement_sample_rate real 1 0 1
        log_statement_stats bool off
        log_temp_files integer -1 -1 max kB
        log_transaction_sample_rate real 0 0 1
        stats_fetch_consistency enum cache none,cache,snapshot
        trace_notify bool off
        trace_sort bool off
        track_activities bool on
        track_cost_delay_timing bool off
        track_counts bool on
        track_functions enum none none,pl,all
        track_io_timing bool off
        track_wal_io_timing bool off
        update_process_title bool on
        wal_consistency_checking string ''
        """);
    ignored(
        Ignored.XML,
        """
        xmlbinary enum base64 base64,hex
        """);
    // These hold with either value.
    ignored(
        null,
        """
        escape_string_warning bool on
        event_triggers bool on
        md5_password_warnings bool on
        transaction_deferrable bool off
        """);
  }

  private void only(String supported, String line) {
    add(line, null, Pattern.compile(supported, Pattern.CASE_INSENSITIVE));
  }

  private void ignored(@Nullable Ignored kind, String lines) {
    lines.lines().forEach(line -> add(line, kind, null));
  }

  private void add(String line, @Nullable Ignored kind, @Nullable Pattern supported) {
    List<String> words = List.of(line.split(" "));
    settings.add(
        new PostgresSetting(
            words.get(0),
            words.get(1),
            words.get(2).replace("''", ""),
            words.subList(3, Math.min(5, words.size())),
            words.size() > 5 ? words.get(5) : null,
            kind,
            supported));
  }
}
