package io.massifdb.importer;

import java.util.List;

/// What the target's catalog tells about an import.
final class TargetChecks {
  private static final String OBJECTS =
      """
      SELECT n.nspname || coalesce('.' || o.name, '') FROM pg_namespace n LEFT JOIN (
        SELECT relnamespace, relname FROM pg_class
        UNION SELECT pronamespace, proname FROM pg_proc
        UNION SELECT typnamespace, typname FROM pg_type WHERE typcategory <> 'A') o (home, name)
        ON o.home = n.oid
      WHERE %s AND n.nspname <> 'massif_internal' AND (n.nspname <> 'public' OR o.name IS NOT NULL)
      UNION ALL SELECT 'large object ' || oid FROM pg_largeobject_metadata ORDER BY 1 LIMIT 3\
      """
          .formatted(Sql.USER_SCHEMA);

  private TargetChecks() {}

  /// Returns whether the target's database is missing or empty.
  static boolean checkEmpty(Servers servers, Report report) throws ImportException {
    List<String> objects = servers.targetExists() ? servers.target().column(OBJECTS) : List.of();
    if (!objects.isEmpty()) {
      report.block(
          "the target's database %s is not empty (%s); drop it, or name another with -d"
              .formatted(Sql.name(servers.target().database()), String.join(", ", objects)));
    }
    DatabaseLocales.check(servers, report);
    return objects.isEmpty();
  }

  /// Objects find their owners by name, so a role that both sides have stands for the source's.
  static void checkRoles(Servers servers, Report report) throws ImportException {
    for (List<String> existing :
        servers.targetAdmin().rows("SELECT rolname, rolsuper FROM pg_roles ORDER BY 1")) {
      String role = Sql.name(existing.get(0));
      for (List<String> original :
          servers
              .source()
              .rows(
                  """
                  SELECT NOT rolsuper AND (EXISTS (SELECT FROM pg_auth_members WHERE roleid = r.oid)
                    OR EXISTS (SELECT FROM pg_proc WHERE proowner = r.oid AND prosecdef)
                    OR EXISTS (SELECT FROM pg_class WHERE relowner = r.oid AND relkind IN ('v', 'm')))
                  FROM pg_roles r WHERE rolname !~ '^pg_' AND rolname = %s\
                  """
                      .formatted(Sql.literal(existing.get(0))))) {
        if (existing.get(1).equals("t") && original.getFirst().equals("t")) {
          report.block(
              "role %s is a superuser at the target only, and its members, views or SECURITY DEFINER routines would gain that power; rename it on one side"
                  .formatted(role));
        } else {
          report.warn(
              "role %s exists at the target, and keeps the password, attributes and settings that it has there, and its memberships in other roles of the target"
                  .formatted(role));
        }
      }
    }
  }
}
