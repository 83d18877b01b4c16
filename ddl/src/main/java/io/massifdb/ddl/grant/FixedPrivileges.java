package io.massifdb.ddl.grant;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import java.util.List;
import java.util.Locale;

/// An object on which no privileges are stored. GRANT and REVOKE succeed on it if they leave every
/// role with the rights that it has, and are refused otherwise.
///
/// @param known the privileges of this kind of object
/// @param open those that PUBLIC has
/// @param closed those that would give a role something that it lacks
record FixedPrivileges(
    String kind,
    String name,
    Owner owner,
    List<String> known,
    List<String> open,
    List<String> closed) {
  private static final List<String> OF_TABLES = DefaultPrivileges.Kind.TABLE.names();
  private static final List<String> SELECT = List.of("select");

  static FixedPrivileges ofFunction(String name) {
    List<String> execute = List.of("execute");
    return new FixedPrivileges("function", name, BuiltInGrants.OWNER, execute, execute, List.of());
  }

  /// A function of PostgreSQL's that nobody can call here.
  static FixedPrivileges ofMissingFunction(String name) {
    return new FixedPrivileges(
        "function", name, BuiltInGrants.OWNER, List.of("execute"), List.of(), List.of());
  }

  static FixedPrivileges ofType(String name, Owner owner) {
    return new FixedPrivileges("type", name, owner, List.of("usage"), List.of("usage"), List.of());
  }

  /// No role needs a privilege for the tablespace of its database, and no other can hold tables.
  static FixedPrivileges ofTablespace(String name) {
    return new FixedPrivileges(
        "tablespace", name, BuiltInGrants.OWNER, List.of("create"), List.of(), List.of());
  }

  static FixedPrivileges ofSystemSchema(String name) {
    return new FixedPrivileges(
        "schema",
        name,
        BuiltInGrants.OWNER,
        List.of("usage", "create"),
        List.of("usage"),
        List.of("create"));
  }

  /// PostgreSQL's views cannot be written, whatever is granted on them.
  static FixedPrivileges of(SystemRelation relation) {
    String name = relation.schema().equals(SystemSchemas.PG_CATALOG) ? relation.name() : "";
    boolean isSecret = name.equals("pg_authid") || name.equals("pg_shadow");
    List<String> closed =
        Each.filter(
            OF_TABLES,
            it ->
                it.equals("select")
                    ? isSecret || name.equals("pg_subscription")
                    : !relation.view() || (name.equals("pg_settings") && it.equals("update")));
    return new FixedPrivileges(
        "table",
        relation.name(),
        BuiltInGrants.OWNER,
        OF_TABLES,
        isSecret ? List.of() : SELECT,
        closed);
  }

  List<Privilege> held() {
    return Each.map(open, it -> new Privilege(Privilege.PUBLIC, it, false));
  }

  /// Refuses a statement that would leave other rights than there are.
  void requireSameRights(List<Privilege> after) {
    for (Privilege each : held()) {
      if (!after.contains(each)) {
        throw refusal("revoking", each).withDetail("Every role would keep the privilege.");
      }
    }
    for (Privilege each : Privilege.grants(after)) {
      if (closed.contains(each.name()) && !held().contains(each)) {
        throw refusal("granting", each).withDetail("Only superusers can have it.");
      }
    }
  }

  private SqlException refusal(String action, Privilege privilege) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "%s %s on %s %s is not supported"
            .formatted(action, privilege.name().toUpperCase(Locale.ROOT), kind, name));
  }
}
