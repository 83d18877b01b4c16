package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Membership;
import java.util.stream.Stream;

/// PostgreSQL's predefined roles, under its oids. Every catalog answers for them. They are stored,
/// as ordinary roles, by the first DDL that uses one, so that a node of an earlier release finds
/// every role that a descriptor refers to.
public enum PredefinedRole {
  MONITOR(3373, "pg_monitor"),
  READ_ALL_SETTINGS(3374, "pg_read_all_settings"),
  READ_ALL_STATS(3375, "pg_read_all_stats"),
  STAT_SCAN_TABLES(3377, "pg_stat_scan_tables"),
  SIGNAL_BACKEND(4200, "pg_signal_backend"),
  READ_ALL_DATA(6181, "pg_read_all_data"),
  WRITE_ALL_DATA(6182, "pg_write_all_data"),
  USE_RESERVED_CONNECTIONS(4550, "pg_use_reserved_connections"),
  CREATE_SUBSCRIPTION(6304, "pg_create_subscription"),
  MAINTAIN(6337, "pg_maintain"),
  SIGNAL_AUTOVACUUM_WORKER(6392, "pg_signal_autovacuum_worker"),
  /// PostgreSQL lacks this role, and releases no oid from 8000 to 9999. The prefix keeps
  /// `pg_dumpall` from creating it.
  READ_HISTORY(9000, "pg_read_history");

  private final long id;
  private final String roleName;

  PredefinedRole(long id, String roleName) {
    this.id = id;
    this.roleName = roleName;
  }

  public long id() {
    return id;
  }

  public String roleName() {
    return roleName;
  }

  /// By id, because an earlier release let users give these names to roles of their own.
  public static boolean hasId(long roleId) {
    return Stream.of(values()).anyMatch(it -> it.id == roleId);
  }

  /// Whether the role came after PostgreSQL 15. A cluster at that version lists such a role, and
  /// reserves its name, only once a statement has used it.
  public static boolean isNewer(long roleId) {
    return Stream.of(
            USE_RESERVED_CONNECTIONS,
            CREATE_SUBSCRIPTION,
            MAINTAIN,
            SIGNAL_AUTOVACUUM_WORKER,
            READ_HISTORY)
        .anyMatch(it -> it.id == roleId);
  }

  /// As a new cluster has it.
  public RoleDescriptor descriptor() {
    RoleDescriptor role = RoleDescriptor.plain(id, roleName);
    return this != MONITOR
        ? role
        : role.withMemberOf(
            Stream.of(READ_ALL_SETTINGS, READ_ALL_STATS, STAT_SCAN_TABLES)
                .map(it -> new Membership(it.id, false, RoleDescriptor.BOOTSTRAP_ID))
                .toList());
  }
}
