package io.massifdb.importer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/// Translates the source's memberships into those of the target.
///
/// A target at version 18 gets each grant with its options and its grantor. One at 15 gets a single
/// membership for each member and role, with the options of all its grants.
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

  /// A grant of the bootstrap role depends on no other, and so has no grantor here.
  private static final String QUERY =
      """
      SELECT pg_get_userbyid(roleid), r.rolname,
        CASE WHEN j ->> 'set_option' IS NOT NULL AND grantor <> 10 THEN pg_get_userbyid(grantor) END,
        admin_option, coalesce((j ->> 'inherit_option')::bool, r.rolinherit),
        coalesce((j ->> 'set_option')::bool, true),
        r.rolsuper AND NOT EXISTS (SELECT FROM pg_auth_members WHERE roleid = m.member)
      FROM pg_auth_members m JOIN pg_roles r ON r.oid = m.member, to_jsonb(m) j ORDER BY 1, 2, 3\
      """;

  private final Server source;
  private final boolean targetHasGrantors;
  private final Map<String, Existing> existing;

  /// A role that the target had before the import, which is never altered.
  record Existing(boolean inherits, boolean superuser) {}

  /// @param grantor the role on whose admin option the grant depends; empty for none
  /// @param ofLoneSuperuser the member is a superuser without members, so it loses nothing
  private record Membership(
      String role,
      String member,
      String grantor,
      boolean admin,
      boolean inherit,
      boolean set,
      boolean ofLoneSuperuser) {
    boolean isWithoutSubject() {
      return WITHOUT_SUBJECT.contains(role);
    }

    String subject() {
      return "role %s is a member of %s".formatted(Sql.name(member), Sql.name(role));
    }

    Membership withoutGrantor() {
      return new Membership(role, member, "", admin, inherit, set, ofLoneSuperuser);
    }

    Membership merged(Membership other) {
      return new Membership(
          role,
          member,
          grantor,
          admin || other.admin,
          inherit || other.inherit,
          set || other.set,
          ofLoneSuperuser);
    }
  }

  Memberships(Server source, Server target, Map<String, Existing> existing) throws ImportException {
    this.source = source;
    this.targetHasGrantors = target.majorVersion() >= OPTIONS_SINCE;
    this.existing = existing;
  }

  /// Returns the grants to make, and reports the memberships that are left out.
  ///
  /// @param created the roles that the import creates, and whether each gets INHERIT
  List<Globals.Change> grants(Map<String, Boolean> created, Report report) throws ImportException {
    List<Globals.Change> grants = new ArrayList<>();
    for (Membership it : inOrderOfGrantors(expressible(created.keySet(), report))) {
      Existing member = existing.get(it.member());
      grants.add(
          grant(it, member == null ? created.getOrDefault(it.member(), true) : member.inherits()));
    }
    return grants;
  }

  private List<Membership> expressible(Set<String> created, Report report) throws ImportException {
    List<Membership> granted = new ArrayList<>();
    for (List<String> row : source.rows(QUERY)) {
      List<Boolean> flags = row.stream().map("t"::equals).toList();
      Membership it =
          new Membership(
              row.get(0),
              row.get(1),
              targetHasGrantors ? row.get(2) : "",
              flags.get(3),
              flags.get(4),
              flags.get(5),
              flags.get(6));
      if (created.contains(it.role()) || created.contains(it.member())) {
        if (isLost(it)) {
          leaveOut(it, ", a predefined role that the target lacks", report);
        } else {
          granted.add(it);
        }
      } else if (it.member().startsWith("pg_")
          && !it.isWithoutSubject()
          && !(it.member().equals("pg_monitor") && OF_MONITOR.contains(it.role()))) {
        leaveOut(it, ", but the import does not alter the target's own roles", report);
      }
    }
    return granted;
  }

  private boolean isLost(Membership it) {
    Existing member = existing.get(it.member());
    return isMissing(it.role())
        && !it.isWithoutSubject()
        && !(member == null ? it.ofLoneSuperuser() : member.superuser());
  }

  /// A target at version 15 has `pg_maintain` without listing it, and one at 18 lists
  /// `pg_create_subscription` without granting it.
  private boolean isMissing(String role) {
    return role.equals("pg_create_subscription")
        || (role.startsWith("pg_") && !role.equals("pg_maintain") && !existing.containsKey(role));
  }

  /// Puts each grant after the one that gives its grantor the admin option. If the import does not
  /// make that one, the grant loses its grantor.
  private static List<Membership> inOrderOfGrantors(List<Membership> memberships) {
    Set<List<String>> administrators = new HashSet<>();
    Map<List<String>, Membership> ordered = new LinkedHashMap<>();
    List<Membership> open = memberships;
    while (!open.isEmpty()) {
      List<Membership> waiting = new ArrayList<>();
      for (Membership it : open) {
        if (it.grantor().isEmpty() || administrators.contains(List.of(it.role(), it.grantor()))) {
          ordered.merge(List.of(it.role(), it.member(), it.grantor()), it, Membership::merged);
          if (it.admin()) {
            administrators.add(List.of(it.role(), it.member()));
          }
        } else {
          waiting.add(it);
        }
      }
      if (waiting.size() == open.size()) {
        waiting.set(0, waiting.getFirst().withoutGrantor());
      }
      open = waiting;
    }
    return List.copyOf(ordered.values());
  }

  /// Names only the options that the target needs, since a cluster refuses them until its upgrade
  /// is finalized.
  ///
  /// @param attribute whether the member has INHERIT at the target
  private Globals.Change grant(Membership it, boolean attribute) {
    StringJoiner options = new StringJoiner(", ", " WITH ", "").setEmptyValue("");
    if (it.admin()) {
      options.add("ADMIN OPTION");
    }
    if (targetHasGrantors || it.inherit() != attribute) {
      options.add(it.inherit() ? "INHERIT TRUE" : "INHERIT FALSE");
    }
    if (!it.set()) {
      options.add("SET FALSE");
    }
    String role = Sql.name(it.role());
    String member = Sql.name(it.member());
    String grantor = it.grantor().isEmpty() ? "" : " GRANTED BY " + Sql.name(it.grantor());
    String grant = "GRANT " + role + " TO " + member + options + grantor;
    return new Globals.Change(
        grant,
        grant,
        "REVOKE " + role + " FROM " + member + grantor + " CASCADE",
        isMissing(it.role()),
        !grantor.isEmpty());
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
