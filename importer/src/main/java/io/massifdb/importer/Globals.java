package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What a dump of one database lacks: the roles, and the owner, privileges and settings of the
/// database.
///
/// Each is a statement with its opposite. The cut-over reads the source again and runs the
/// difference, so a password that was changed or a membership that was revoked meanwhile arrives
/// too. A role that the target had before is never altered, so nobody is locked out.
final class Globals {
  /// Their values are lists of names, each of which must be a literal of its own.
  private static final Set<String> NAME_LISTS =
      Set.of(
          "search_path",
          "temp_tablespaces",
          "local_preload_libraries",
          "session_preload_libraries");

  private final Server source;
  private final Map<String, String> serverDefaults;
  private final boolean fewerRights;

  /// @param label names the statement without its password
  /// @param undo empty where a later statement replaces the effect
  /// @param optional whether the import may go on without it
  /// @param dependent whether undoing another change may undo this one too, so it must run again
  record Change(String sql, String label, String undo, boolean optional, boolean dependent) {
    Change(String sql, String label, String undo, boolean optional) {
      this(sql, label, undo, optional, false);
    }

    String digest() {
      return HexFormat.of().formatHex(Checksum.sha256().digest(sql.getBytes(UTF_8)));
    }
  }

  /// What is kept of a change that has run. The digest does not show a password's verifier.
  record Applied(String digest, String undo) {}

  /// @param serverDefaults become settings of the database, unless it has its own
  /// @param fewerRights as for a [Report]
  Globals(Server source, Map<String, String> serverDefaults, boolean fewerRights) {
    this.fewerRights = fewerRights;
    this.source = source;
    this.serverDefaults = serverDefaults;
  }

  /// Makes the target equal to the source, within the target's open transaction.
  void synchronize(Server target, ImportState state, Consumer<String> warnings)
      throws ImportException {
    Map<String, Applied> known = new HashMap<>();
    List<Applied> before = state.globals();
    before.forEach(applied -> known.put(applied.digest(), applied));
    Report report = new Report(fewerRights);
    List<Change> wanted = changes(target, known.keySet(), report);
    report.requireNoBlocker();
    Set<String> digests = wanted.stream().map(Change::digest).collect(Collectors.toSet());
    if (digests.equals(known.keySet())) {
      return;
    }
    report.warnings().forEach(warnings);
    for (Applied applied : before) {
      if (!digests.contains(applied.digest()) && !applied.undo().isEmpty()) {
        try {
          target.run(applied.undo());
        } catch (ImportException e) {
          throw e.during(applied.undo());
        }
      }
    }
    List<Applied> after = new ArrayList<>();
    for (Change change : wanted) {
      Applied applied = known.get(change.digest());
      after.add(applied == null || change.dependent() ? apply(target, change, warnings) : applied);
    }
    state.storeGlobals(after);
  }

  private static Applied apply(Server target, Change change, Consumer<String> warnings)
      throws ImportException {
    try {
      target.run(change.optional() ? "SAVEPOINT s; " + change.sql() + "; RELEASE s" : change.sql());
      return new Applied(change.digest(), change.undo());
    } catch (ImportException e) {
      if (e.isPassing() || !change.optional()) {
        throw e.during(change.label());
      }
      target.run("ROLLBACK TO s; RELEASE s");
      warnings.accept(leftOut(change, e));
      return new Applied(change.digest(), "");
    }
  }

  static String leftOut(Change change, ImportException failure) {
    return "left out: " + failure.during(change.label()).text();
  }

  /// @param applied the digests of the changes that this import has made
  /// @param report gets what the target cannot express, which the changes leave out
  List<Change> changes(Server target, Set<String> applied, Report report) throws ImportException {
    Map<String, Memberships.Existing> foreign = new HashMap<>();
    for (List<String> role : target.rows("SELECT rolname, rolinherit, rolsuper FROM pg_roles")) {
      if (!applied.contains(creation(role.get(0)).digest())) {
        foreign.put(
            role.get(0),
            new Memberships.Existing(role.get(1).equals("t"), role.get(2).equals("t")));
      }
    }
    NewerRights.check(source, report);
    List<Change> changes = new ArrayList<>();
    Map<String, Boolean> created = addRoles(changes, foreign.keySet(), report);
    changes.addAll(new Memberships(source, target, foreign).grants(created, report));
    addDatabase(changes, Sql.name(target.database()));
    addSettings(changes, created.keySet(), Sql.name(target.database()));
    return changes;
  }

  private static Change creation(String role) {
    return required("CREATE ROLE " + Sql.name(role), "DROP ROLE " + Sql.name(role));
  }

  private static Change required(String sql, String undo) {
    return new Change(sql, sql, undo, false);
  }

  /// Returns the roles that the changes create, and whether each gets INHERIT.
  private Map<String, Boolean> addRoles(List<Change> changes, Set<String> foreign, Report report)
      throws ImportException {
    boolean seesPasswords = seesPasswords(source);
    boolean newerSource = source.majorVersion() >= Memberships.OPTIONS_SINCE;
    Map<String, Boolean> created = new HashMap<>();
    for (List<String> role :
        source.rows(
            """
            SELECT rolname, concat_ws(' ',
                CASE WHEN rolcreatedb THEN 'CREATEDB' ELSE 'NOCREATEDB' END,
                CASE WHEN rolcanlogin THEN 'LOGIN' ELSE 'NOLOGIN' END,
                CASE WHEN rolreplication THEN 'REPLICATION' ELSE 'NOREPLICATION' END,
                CASE WHEN rolbypassrls THEN 'BYPASSRLS' ELSE 'NOBYPASSRLS' END,
                'CONNECTION LIMIT', rolconnlimit, 'VALID UNTIL ' || quote_literal(rolvaliduntil)),
              quote_nullable(rolpassword), shobj_description(oid, 'pg_authid'),
              rolsuper, rolinherit, rolcreaterole
            FROM %s WHERE rolname !~ '^pg_' ORDER BY 1\
            """
                .formatted(seesPasswords ? "pg_authid" : "pg_roles"))) {
      if (!foreign.contains(role.get(0))) {
        changes.add(creation(role.get(0)));
        String name = Sql.name(role.get(0));
        boolean superuser = role.get(4).equals("t");
        boolean inherits = role.get(5).equals("t");
        created.put(role.get(0), inherits);
        boolean createsRoles = role.get(6).equals("t");
        if (createsRoles && !superuser && !newerSource) {
          // PostgreSQL 16 narrowed CREATEROLE, and the target follows it at both of its versions.
          report.warn(
              "role %s has CREATEROLE, with which it manages only the roles on which it has ADMIN, as in PostgreSQL 18"
                  .formatted(name));
        }
        String alter =
            String.join(
                " ",
                "ALTER ROLE",
                name,
                attribute("SUPERUSER", superuser),
                attribute("INHERIT", inherits),
                attribute("CREATEROLE", createsRoles),
                role.get(1));
        changes.add(
            new Change(
                alter + (seesPasswords ? " PASSWORD " + role.get(2) : ""), alter, "", false));
        addComment(changes, "ROLE " + Sql.name(role.get(0)), role.get(3));
      }
    }
    return created;
  }

  private static String attribute(String name, boolean held) {
    return held ? name : "NO" + name;
  }

  static boolean seesPasswords(Server source) throws ImportException {
    return source.holds("has_table_privilege('pg_authid', 'SELECT')");
  }

  private static void addComment(List<Change> changes, String object, String comment) {
    if (!comment.isEmpty()) {
      String start = "COMMENT ON " + object;
      changes.add(
          new Change(start + " IS " + Sql.literal(comment), start, start + " IS NULL", true));
    }
  }

  private void addDatabase(List<Change> changes, String database) throws ImportException {
    List<String> row =
        source
            .rows(
                """
                SELECT pg_get_userbyid(datdba), datconnlimit, shobj_description(oid, 'pg_database')
                FROM pg_database WHERE datname = current_database()\
                """)
            .getFirst();
    changes.add(required("ALTER DATABASE " + database + " OWNER TO " + Sql.name(row.get(0)), ""));
    changes.add(required("ALTER DATABASE " + database + " CONNECTION LIMIT " + row.get(1), ""));
    addComment(changes, "DATABASE " + database, row.get(2));
    for (List<String> privilege :
        source.rows(
            """
            WITH d AS (SELECT * FROM pg_database WHERE datname = current_database()),
            usual AS (SELECT a.* FROM d, aclexplode(acldefault('d', datdba)) a),
            held AS (SELECT a.* FROM d, aclexplode(coalesce(datacl, acldefault('d', datdba))) a)
            SELECT privilege_type,
              CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END,
              bool_or(held.is_grantable)
            FROM usual FULL JOIN held USING (grantee, privilege_type)
            WHERE usual.grantor IS NULL OR held.grantor IS NULL GROUP BY 1, 2 ORDER BY 1, 2\
            """)) {
      String what = privilege.get(0) + " ON DATABASE " + database;
      String grant = "GRANT " + what + " TO " + privilege.get(1);
      String revoke = "REVOKE " + what + " FROM " + privilege.get(1);
      changes.add(
          switch (privilege.get(2)) {
            case "t" -> required(grant + " WITH GRANT OPTION", revoke);
            case "f" -> required(grant, revoke);
            default -> required(revoke, grant);
          });
    }
  }

  private void addSettings(List<Change> changes, Set<String> created, String database)
      throws ImportException {
    Map<String, String> ofDatabase = new TreeMap<>(serverDefaults);
    // Those of ALTER ROLE ALL come first, so that the database's own replace them.
    for (List<String> row :
        source.rows(
            """
            SELECT r.rolname, s.setdatabase <> 0, setting
            FROM pg_db_role_setting s LEFT JOIN pg_roles r ON r.oid = s.setrole,
              unnest(s.setconfig) setting
            WHERE s.setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
            ORDER BY 1, 2, 3\
            """)) {
      String[] setting = row.get(2).split("=", 2);
      String name = setting[0].toLowerCase(Locale.ROOT);
      String role = "ALTER ROLE " + Sql.name(row.get(0));
      if (row.get(0).isEmpty()) {
        ofDatabase.put(name, setting[1]);
      } else if (row.get(1).equals("t")) {
        changes.add(setting(role + " IN DATABASE " + database, name, setting[1]));
      } else if (created.contains(row.get(0))) {
        changes.add(setting(role, name, setting[1]));
      }
    }
    ofDatabase.forEach(
        (name, value) -> changes.add(setting("ALTER DATABASE " + database, name, value)));
  }

  /// The label has no value, since applications keep secrets in settings of their own.
  private static Change setting(String alter, String name, String value) {
    String literals = Sql.literal(value);
    if (NAME_LISTS.contains(name) && !value.isBlank()) {
      literals = names(value).stream().map(Sql::literal).collect(Collectors.joining(", "));
    }
    String set = alter + " SET " + Sql.name(name);
    return new Change(set + " = " + literals, set, alter + " RESET " + Sql.name(name), true);
  }

  /// Splits as PostgreSQL does: a name is quoted, or else reaches to the next comma.
  private static List<String> names(String list) {
    return Pattern.compile("\"(?:[^\"]|\"\")*+\"|[^,\\s]+")
        .matcher(list)
        .results()
        .map(name -> new SqlToken(name.group(), 0).value())
        .toList();
  }
}
