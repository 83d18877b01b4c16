package io.massifdb.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Translates the source's memberships into those of the target.
///
/// Since PostgreSQL 16 each membership says whether the member inherits the role's privileges and
/// whether it may SET ROLE. At the target a member may always SET ROLE, and its own attribute
/// INHERIT decides for all its memberships. So the translation is exact if all memberships of a
/// role allow SET ROLE and agree about inheriting. Any other membership is reported and left out.
final class Memberships {
  static final int OPTIONS_SINCE = 16;

  /// They give access to files and mechanisms that the target does not have, so nothing is lost.
  private static final Set<String> WITHOUT_SUBJECT =
      Set.of(
          "pg_read_server_files",
          "pg_write_server_files",
          "pg_execute_server_program",
          "pg_checkpoint",
          "pg_use_reserved_connections",
          "pg_signal_autovacuum_worker");

  private static final Set<String> OF_MONITOR =
      Set.of("pg_read_all_settings", "pg_read_all_stats", "pg_stat_scan_tables");

  private static final String QUERY =
      """
      SELECT pg_get_userbyid(roleid), r.rolname, bool_or(admin_option),
        bool_or(coalesce((j ->> 'inherit_option')::bool, r.rolinherit)),
        bool_or(coalesce((j ->> 'set_option')::bool, true)),
        r.rolsuper AND NOT EXISTS (SELECT FROM pg_auth_members WHERE roleid = m.member)
      FROM pg_auth_members m JOIN pg_roles r ON r.oid = m.member, to_jsonb(m) j
      GROUP BY roleid, member, r.rolname, r.rolsuper ORDER BY 1, 2\
      """;

  private final Server source;
  private final Map<String, Existing> existing;
  private final List<Membership> all = new ArrayList<>();
  private final Map<String, List<Membership>> byMember;

  /// It inherits from `pg_database_owner` whatever its attribute is. Empty before version 16.
  private final String inheritingOwner;

  /// A role that the target had before the import, which is never altered.
  record Existing(boolean inherits, boolean superuser) {}

  /// @param ofLoneSuperuser the member is a superuser without members, so the options do not matter
  record Membership(
      String role,
      String member,
      boolean admin,
      boolean inherit,
      boolean set,
      boolean ofLoneSuperuser) {
    boolean isWithoutSubject() {
      return WITHOUT_SUBJECT.contains(role);
    }

    private String subject() {
      return "role %s is a member of %s".formatted(Sql.name(member), Sql.name(role));
    }
  }

  Memberships(Server source, Map<String, Existing> existing) throws ImportException {
    this.source = source;
    this.existing = existing;
    for (List<String> row : source.rows(QUERY)) {
      List<Boolean> flags = row.stream().map("t"::equals).toList();
      all.add(
          new Membership(
              row.get(0), row.get(1), flags.get(2), flags.get(3), flags.get(4), flags.get(5)));
    }
    byMember = all.stream().collect(Collectors.groupingBy(Membership::member));
    inheritingOwner =
        source.majorVersion() < OPTIONS_SINCE
            ? ""
            : source.value(
                "SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname ="
                    + " current_database()");
  }

  /// Whether a role that the import creates needs INHERIT at the target.
  ///
  /// @param attribute what it has at the source
  boolean inherits(String role, boolean attribute) {
    List<Membership> deciding =
        byMember.getOrDefault(role, List.of()).stream()
            .filter(it -> it.set() && !it.ofLoneSuperuser() && !isMissing(it.role()))
            .toList();
    return role.equals(inheritingOwner)
        || (deciding.isEmpty() ? attribute : deciding.stream().anyMatch(Membership::inherit));
  }

  private boolean isMissing(String role) {
    return role.startsWith("pg_") && !existing.containsKey(role);
  }

  /// Returns those to grant, and reports the others.
  List<Membership> expressible(Set<String> created, Report report) throws ImportException {
    List<Membership> granted = new ArrayList<>();
    for (Membership it : all) {
      if (created.contains(it.role()) || created.contains(it.member())) {
        String obstacle = obstacle(it);
        if (obstacle.isEmpty()) {
          granted.add(it);
        } else {
          leaveOut(it, obstacle, report);
        }
      } else if (it.member().startsWith("pg_")
          && !it.isWithoutSubject()
          && !(it.member().equals("pg_monitor") && OF_MONITOR.contains(it.role()))) {
        leaveOut(it, ", but the import does not alter the target's own roles", report);
      }
    }
    return granted;
  }

  /// Returns the end of a sentence, or the empty text.
  private String obstacle(Membership it) {
    Existing member = existing.get(it.member());
    if (it.isWithoutSubject() || (member == null ? it.ofLoneSuperuser() : member.superuser())) {
      return "";
    }
    if (isMissing(it.role())) {
      return ", a predefined role that the target lacks";
    }
    if (!it.set()) {
      return " WITH %sSET FALSE, but at the target every member may SET ROLE"
          .formatted(it.inherit() ? "" : "INHERIT FALSE, ");
    }
    if (member != null) {
      return member.inherits() == it.inherit()
          ? ""
          : " and %s its privileges, but exists at the target with %s"
              .formatted(
                  it.inherit() ? "inherits" : "does not inherit",
                  member.inherits() ? "INHERIT" : "NOINHERIT");
    }
    return inherits(it.member(), it.inherit()) == it.inherit()
        ? ""
        : " WITH INHERIT FALSE and inherits from %s, but at the target a role inherits from all its roles or from none"
            .formatted(it.member().equals(inheritingOwner) ? "pg_database_owner" : "other roles");
  }

  /// A restrictive policy binds the roles that inherit from its own, so a role would see more rows
  /// without such a membership.
  private void leaveOut(Membership it, String obstacle, Report report) throws ImportException {
    String policy =
        it.inherit()
            ? source.value(
                """
                SELECT format('%%I of %%s', polname, polrelid::regclass) FROM pg_policy, unnest(polroles) bound
                WHERE NOT polpermissive AND %s
                  AND CASE bound WHEN 0 THEN false ELSE pg_has_role(%s, bound, 'USAGE') END\
                """
                    .formatted(source.scope().keeps("polrelid"), Sql.literal(it.role())))
            : "";
    String finding = it.subject() + obstacle;
    if (policy.isEmpty()) {
      report.lose(finding, "change or revoke the membership");
    } else {
      report.block(
          "%s; change the membership, since without it the restrictive policy %s would not bind the role"
              .formatted(finding, policy));
    }
  }
}
