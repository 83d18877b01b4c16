-- The server's settings can be read, and have PostgreSQL's types, units and errors.
SELECT name, vartype, unit, context FROM pg_settings WHERE name = ANY (regexp_split_to_array('allow_alter_system archive_cleanup_command archive_command archive_library archive_mode
archive_timeout authentication_timeout autovacuum autovacuum_analyze_scale_factor
autovacuum_analyze_threshold autovacuum_max_workers autovacuum_naptime
autovacuum_vacuum_insert_scale_factor autovacuum_vacuum_insert_threshold
autovacuum_vacuum_max_threshold autovacuum_vacuum_scale_factor autovacuum_vacuum_threshold
bgwriter_flush_after bgwriter_lru_maxpages bonjour bonjour_name checkpoint_flush_after
checkpoint_warning cluster_name config_file data_checksums data_sync_retry debug_assertions
debug_io_direct external_pid_file fsync full_page_writes gss_accept_delegation hba_file hot_standby
hot_standby_feedback huge_pages huge_pages_status ident_file ignore_invalid_pages
ignore_system_indexes jit_debugging_support jit_profiling_support jit_provider krb_caseins_users
krb_server_keyfile listen_addresses log_autovacuum_min_duration log_checkpoints log_connections
log_destination log_disconnections log_hostname log_recovery_conflict_waits log_rotation_age
log_rotation_size log_startup_progress_interval log_timezone log_truncate_on_rotation
logging_collector max_connections max_locks_per_transaction
max_parallel_apply_workers_per_subscription max_prepared_transactions max_replication_slots
max_slot_wal_keep_size max_wal_senders min_dynamic_shared_memory num_os_semaphores
oauth_validator_libraries pg_stat_statements.max pg_stat_statements.save port post_auth_delay
pre_auth_delay primary_conninfo primary_slot_name recovery_end_command recovery_min_apply_delay
recovery_prefetch recovery_target recovery_target_lsn recovery_target_name recovery_target_time
recovery_target_xid reserved_connections restart_after_crash restore_command send_abort_for_crash
send_abort_for_kill shared_buffers shared_memory_size shared_memory_size_in_huge_pages
shared_preload_libraries ssl ssl_dh_params_file ssl_max_protocol_version ssl_min_protocol_version
ssl_passphrase_command ssl_passphrase_command_supports_reload summarize_wal
superuser_reserved_connections sync_replication_slots synchronized_standby_slots
synchronous_standby_names trace_connection_negotiation track_activity_query_size
track_commit_timestamp unix_socket_directories unix_socket_group wal_keep_size wal_level
wal_log_hints wal_receiver_create_temp_slot', '\s+')) ORDER BY name COLLATE "C";
SELECT current_setting('autovacuum_naptime')::interval > '0';
SELECT current_setting('autovacuum_vacuum_threshold')::int >= 0, current_setting('autovacuum_vacuum_scale_factor')::float8 >= 0;
SHOW autovacuum;
SHOW autovacuum_analyze_threshold;
SHOW autovacuum_analyze_scale_factor;
SHOW track_activity_query_size;
SHOW Archive_Mode;
SHOW max_slot_wal_keep_size;
SHOW primary_conninfo;
SHOW pg_stat_statements.max;
SELECT current_setting('port')::int = inet_server_port();
SELECT current_setting('max_locks_per_transaction')::int >= 64;
SET port = 1;
SET LOCAL fsync = off;
SET data_checksums = on;
SET max_connections = 10;
SET ignore_system_indexes = on;
SET log_disconnections = on;
SET autovacuum TO DEFAULT;
RESET shared_buffers;
RESET server_version;
RESET ALL;
SELECT set_config('autovacuum_naptime', '1s', false);
SELECT set_config('wal_level', NULL, false);
ALTER ROLE CURRENT_USER SET autovacuum = off;
CREATE FUNCTION unsynced() RETURNS int LANGUAGE sql SET fsync = off RETURN 1;
