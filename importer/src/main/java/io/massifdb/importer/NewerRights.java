package io.massifdb.importer;

import java.util.List;

/// Finds the privileges that the target has no word for. A dump hides them in `GRANT ALL`, or does
/// not hold them at all.
final class NewerRights {
  private static final String UNKNOWN =
      """
      privilege_type NOT IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'TRUNCATE', 'REFERENCES',
        'TRIGGER', 'MAINTAIN', 'USAGE', 'EXECUTE', 'CREATE')\
      """;

  private static final String GRANTEE =
      "CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END";

  private NewerRights() {}

  static void check(Server source, Report report) throws ImportException {
    for (List<String> row :
        source.rows(
            """
            SELECT %s, privilege_type, home::regnamespace::text, min(name), count(DISTINCT name)
            FROM (SELECT c.oid::regclass::text, n.oid, relowner, relacl %s) r (name, home, owner, acl),
              aclexplode(acl)
            WHERE grantee <> owner AND %s GROUP BY 1, 2, 3 ORDER BY 1, 2, 3\
            """
                .formatted(GRANTEE, source.scope().relations(), UNKNOWN))) {
      report.lose(
          "%s has the privilege %s, which the target lacks, on %s%s"
              .formatted(
                  row.get(0),
                  row.get(1),
                  row.get(4).equals("1") ? "" : row.get(4) + " tables such as ",
                  row.get(3)),
          "run REVOKE %s ON ALL TABLES IN SCHEMA %s FROM %s"
              .formatted(row.get(1), row.get(2), row.get(0)));
    }
    for (List<String> row :
        source.rows(
            """
            SELECT %s, privilege_type, concat(defaclrole::regrole, ' IN SCHEMA ' || quote_ident(nspname))
            FROM pg_default_acl LEFT JOIN pg_namespace n ON n.oid = defaclnamespace, aclexplode(defaclacl)
            WHERE grantee <> defaclrole AND %s AND (n.oid IS NULL OR %s) ORDER BY 1, 2, 3\
            """
                .formatted(GRANTEE, UNKNOWN, source.scope().schemas()))) {
      report.lose(
          "%s gets the privilege %s, which the target lacks, on the new tables of %s"
              .formatted(row.get(0), row.get(1), row.get(2)),
          "run ALTER DEFAULT PRIVILEGES FOR ROLE %s REVOKE %s ON TABLES FROM %s"
              .formatted(row.get(2), row.get(1), row.get(0)));
    }
    if (source.holds("to_regclass('pg_parameter_acl') IS NOT NULL")) {
      checkParameters(source, report);
    }
  }

  private static void checkParameters(Server source, Report report) throws ImportException {
    for (List<String> row :
        source.rows(
            """
            SELECT %s, privilege_type || ' ON PARAMETER ' || parname
            FROM pg_parameter_acl, aclexplode(paracl)
            WHERE grantee NOT IN (SELECT oid FROM pg_roles WHERE rolsuper) ORDER BY 1, 2\
            """
                .formatted(GRANTEE))) {
      report.lose(
          "%s has the privilege %s, and the target has no privileges on parameters"
              .formatted(row.get(0), row.get(1)),
          "run REVOKE %s FROM %s".formatted(row.get(1), row.get(0)));
    }
  }
}
