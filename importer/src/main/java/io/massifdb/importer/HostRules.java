package io.massifdb.importer;

import java.util.List;

/// Finds the roles that the source's `pg_hba.conf` confines. The target has no such rules: a role
/// with a password logs in from any address, to any database that grants it CONNECT.
final class HostRules {
  private static final String AT_THE_TARGET =
      "at the target a role with a password can log in from any address, to any database that"
          + " grants it CONNECT";

  /// The rules that can admit or reject each role in this database, in the order of the file. A
  /// role is free if the rules begin with those that only ask for a password, and one of these
  /// covers all addresses and databases. Rules for sockets say nothing about addresses. A name that
  /// begins with a slash is a regular expression.
  private static final String CONFINED =
      """
      WITH rules AS (
        SELECT *, row_number() OVER () AS place,
          auth_method IN ('trust', 'password', 'md5', 'scram-sha-256')
            AND options IS NULL AS by_password,
          type IN ('host', 'hostssl') AND 'all' = ANY (database)
            AND (address = 'all' OR netmask = '0.0.0.0') AS everywhere
        FROM pg_hba_file_rules WHERE error IS NULL),
      roles AS (
        SELECT rolname, ARRAY(
          WITH RECURSIVE above (id) AS (SELECT r.oid
            UNION SELECT roleid FROM pg_auth_members JOIN above ON member = id)
          SELECT pg_get_userbyid(id)::text FROM above) AS groups
        FROM pg_roles r WHERE rolcanlogin),
      matches AS (
        SELECT rolname, rules.*, min(place) FILTER (
            WHERE NOT by_password AND type NOT IN ('local', 'hostnossl'))
          OVER (PARTITION BY rolname) AS first_other
        FROM roles LEFT JOIN rules ON EXISTS (SELECT FROM unnest(user_name) entry
            WHERE CASE left(entry, 1) WHEN '+' THEN substr(entry, 2) = ANY (groups)
              WHEN '/' THEN rolname ~ substr(entry, 2) ELSE entry IN ('all', rolname) END)
          AND EXISTS (SELECT FROM unnest(database) entry
            WHERE CASE WHEN entry = 'sameuser' THEN rolname = current_database()
              WHEN entry IN ('samerole', 'samegroup') THEN current_database() = ANY (groups)
              WHEN left(entry, 1) = '/' THEN current_database() ~ substr(entry, 2)
              ELSE entry IN ('all', current_database()) END))
      SELECT string_agg(quote_ident(rolname), ', ' ORDER BY rolname), count(*), lines
      FROM (SELECT rolname, coalesce(string_agg('line ' || line_number || ': '
            || concat_ws(' ', type, array_to_string(database, ','),
              address || coalesce('/' || netmask, ''), auth_method), '; ' ORDER BY place),
            'no line admits to this database') AS lines
        FROM matches GROUP BY rolname
        HAVING bool_or(by_password AND everywhere AND place <= coalesce(first_other, place))
          IS NOT TRUE) confined
      GROUP BY lines ORDER BY 1\
      """;

  private HostRules() {}

  static void check(Server source, Report report) throws ImportException {
    if (!source.holds(
        "has_table_privilege('pg_hba_file_rules', 'SELECT')"
            + " AND has_function_privilege('pg_hba_file_rules()', 'EXECUTE')")) {
      report.warn(
          "your role may not read pg_hba_file_rules, so check yourself whether the source's"
              + " pg_hba.conf confines a role; "
              + AT_THE_TARGET);
      return;
    }
    for (List<String> row : source.rows(CONFINED)) {
      report.warn(
          "the source's pg_hba.conf confines %s %s (%s); %s"
              .formatted(
                  row.get(1).equals("1") ? "role" : "roles",
                  row.get(0),
                  row.get(2),
                  AT_THE_TARGET));
    }
  }
}
