package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;
import java.util.HashSet;
import java.util.Set;

/// Generates what stands between a statement and a table: triggers, policies, views and grants.
final class CrossRules {
  private static final String RETURN_ROW =
      " IF TG_OP = 'DELETE' THEN RETURN OLD; END IF; RETURN NEW;";

  /// An UPDATE that moves rows fires the INSERT triggers of partitions in no promised order, so a
  /// trigger that depends on the order passes over partitions.
  private static final String NOT_IN_PARTITIONS =
      "IF length(TG_TABLE_NAME) > 2 THEN RETURN NEW; END IF; ";

  private final CrossDraft draft;
  private final Choices choices;
  private final CrossRoutines routines;

  /// The views whose changes may end in an INSTEAD OF trigger.
  private final Set<String> triggeredViews = new HashSet<>();

  /// PostgreSQL 15 ignores `pg_write_all_data` for a role that holds some, but not all, of the
  /// privileges to write that a statement needs. A case therefore has only one of the two.
  private boolean grantsAllWrites;

  private boolean splitsWrites;

  CrossRules(CrossDraft draft, CrossRoutines routines) {
    this.draft = draft;
    this.choices = draft.choices;
    this.routines = routines;
  }

  /// A condition on one row, which neither fails nor reads what its statement changes.
  String condition() {
    if (draft.usesNewerSql(20)) {
      return choices.any(
          "n < 0x1_0",
          "(s IS NOT JSON)",
          "pg_input_is_valid(s, 'char(1)')",
          "casefold(s::text COLLATE pg_c_utf8) >= 'b'",
          "JSON_EXISTS(to_jsonb(n), '$ ? (@ < $most)' PASSING 14 AS most)",
          "JSON_VALUE(JSON_OBJECT('k': k RETURNING jsonb), '$.k' RETURNING int) <> 2",
          "k IN (SELECT * FROM (SELECT v FROM JSON_TABLE('[0,1,3]', '$[*]' COLUMNS (v int PATH"
              + " '$'))))");
    }
    return switch (choices.below(12)) {
      case 0 -> "k <= " + routines.level();
      case 1 -> "who = " + (choices.percent(50) ? routines.caller() : "CURRENT_USER");
      case 2 -> routines.tidy("s") + choices.any(" < 'c'", " >= 'B'", " = 'b'");
      case 3 -> "s " + choices.any("< 'c'", ">= 'B'", "= 'b'", "<> 'hmac(a)'");
      case 4 -> choices.any("flag", "flag IS NOT FALSE", "NOT flag");
      case 5 -> "n < " + choices.between(5, 30);
      case 6 -> "span && '[" + choices.below(10) + ",25)'";
      case 7 -> "id % " + choices.between(2, 5) + " <> 0";
      case 8 -> choices.any("u IS NOT NULL", "lower(s) = 'b'", "n + k > 6");
      case 9 -> "id " + choices.any("< ", "> ", "<> ") + choices.between(1, 9);
      default -> "k " + choices.any("<= ", "> ", "<> ") + choices.below(5);
    };
  }

  Tree trigger(CrossTable table) {
    String name = draft.newName(choices.any("early", "late"));
    table.triggers.add(name);
    String head = "CREATE TRIGGER " + name + " ";
    String on = " ON " + table.name;
    String events =
        choices.any("INSERT OR UPDATE OR DELETE", "UPDATE OR DELETE", "UPDATE OF n, k", "INSERT");
    String time = choices.any("BEFORE ", "AFTER ");
    String row = " FOR EACH ROW";
    return switch (choices.below(draft.has(Feature.NUMBERING) ? 10 : 8)) {
      case 0, 1 -> Tree.word(head + time + events + on + row + execute(logRow()));
      case 2 ->
          Tree.word(
              "CREATE CONSTRAINT TRIGGER "
                  + name
                  + " AFTER "
                  + events
                  + on
                  + " DEFERRABLE INITIALLY DEFERRED"
                  + row
                  + execute(logRow()));
      case 3 ->
          Tree.word(
              head
                  + time
                  + choices.any("INSERT", "INSERT OR TRUNCATE")
                  + on
                  + execute(routines.trigger("log_statement", log("NULL") + " RETURN NULL;")));
      case 4 -> {
        String event = choices.any("INSERT", "UPDATE", "DELETE");
        String body =
            "INSERT INTO %s SELECT TG_NAME, TG_OP, current_user, c::text FROM changed c; RETURN NULL;"
                .formatted(audit());
        yield Tree.word(
            head
                + "AFTER "
                + event
                + on
                + " REFERENCING "
                + (event.equals("DELETE") ? "OLD" : "NEW")
                + " TABLE AS changed"
                + execute(routines.trigger("log_changed", body)));
      }
      case 5, 6 -> {
        String body =
            choices.any(
                "NEW.n := NEW.n + 1;",
                "NEW.s := lower(NEW.s);",
                "NEW.who := current_user;",
                "NEW.flag := true;",
                "IF NEW.n > 18 THEN RAISE 'too much'; END IF;");
        yield Tree.node(
            "",
            head + "BEFORE " + choices.any("INSERT", "UPDATE", "INSERT OR UPDATE") + on + row,
            draft.maybe(30, " WHEN (NEW.k > 1)"),
            execute(routines.trigger(draft.newName("adjust"), body + " RETURN NEW;")));
      }
      case 7 -> {
        // A trigger that skips the action of a foreign key leaves orphans in PostgreSQL too.
        String body =
            "IF OLD.id % 3 = 0 AND OLD.ref IS NULL AND OLD.code IS NULL THEN RETURN NULL; END IF;";
        yield Tree.word(
            head
                + "BEFORE "
                + choices.any("UPDATE", "DELETE")
                + on
                + row
                + execute(routines.trigger("keep_row", body + RETURN_ROW)));
      }
      default -> {
        String count = "(SELECT count(*) FROM " + table.name + " WHERE k = NEW.k)";
        String body =
            choices.any(
                "NEW.num := " + count + ";", "IF " + count + " > 1 THEN RETURN NULL; END IF;");
        yield Tree.word(
            head
                + "BEFORE INSERT"
                + on
                + row
                + execute(
                    routines.trigger(
                        draft.newName("count"), NOT_IN_PARTITIONS + body + " RETURN NEW;")));
      }
    };
  }

  private static String execute(String function) {
    return " EXECUTE FUNCTION " + function + "()";
  }

  String audit() {
    return draft.once(
        "audit",
        "CREATE TABLE audit (source text, op text, who text, detail text)",
        "GRANT INSERT ON audit TO PUBLIC");
  }

  private String log(String detail) {
    // PostgreSQL 15 runs an AFTER trigger as the role that is current when it fires.
    String role =
        draft.isBeside18() ? "current_user" : "CASE WHEN TG_WHEN <> 'AFTER' THEN current_user END";
    return "INSERT INTO %s VALUES (TG_NAME || ' ' || TG_TABLE_NAME, TG_OP, %s, %s);"
        .formatted(audit(), role, detail);
  }

  /// A BEFORE trigger may not read the generated columns of NEW.
  private String logRow() {
    String detail = "concat(OLD, CASE TG_WHEN WHEN 'AFTER' THEN NEW::text ELSE NEW.id::text END)";
    return routines.trigger("log_row", log(detail) + RETURN_ROW);
  }

  Tree policy(CrossTable table) {
    String name = draft.newName("p");
    boolean first = table.policies.isEmpty();
    table.policies.add(name);
    String head = "CREATE POLICY " + name + " ON " + table.name;
    if (first) {
      return Tree.node(
          "",
          "ALTER TABLE " + table.name + " ENABLE ROW LEVEL SECURITY",
          draft.maybe(30, ", FORCE ROW LEVEL SECURITY"),
          NEXT + head + " USING (" + visible() + ")",
          draft.maybe(60, " WITH CHECK (true)"));
    }
    if (draft.uses(Feature.NUMBERING, 30)) {
      return Tree.word(
          head + " AS RESTRICTIVE FOR INSERT WITH CHECK (" + routines.nextNumber(table) + " < 9)");
    }
    String command = choices.any("ALL", "SELECT", "INSERT", "UPDATE", "DELETE");
    return Tree.node(
        "",
        head,
        draft.maybe(30, " AS RESTRICTIVE"),
        " FOR " + command,
        draft.maybe(50, " TO " + draft.role()),
        (command.equals("INSERT") ? " WITH CHECK (" : " USING (") + visible() + ")");
  }

  private String visible() {
    return switch (choices.below(5)) {
      case 0 ->
          "k <= (SELECT max(level) FROM "
              + (draft.isCopied ? "public." : "")
              + routines.config()
              + ")";
      case 1, 2 -> condition() + " OR " + condition();
      default -> condition();
    };
  }

  /// A view has all the common columns of its table, so it takes the same statements.
  Tree view(CrossTable table) {
    String source =
        table.views.isEmpty() || choices.percent(60) ? table.name : choices.of(table.views);
    String name = draft.newName(table.name + "_v");
    table.views.add(name);
    // PostgreSQL 15 ignores the condition of a barrier view when a trigger below it makes the
    // change.
    boolean overTrigger = triggeredViews.contains(source);
    if (overTrigger) {
      triggeredViews.add(name);
    }
    return Tree.node(
        "",
        "CREATE VIEW " + name,
        draft.maybe(
            60,
            " WITH (",
            overTrigger
                ? "security_invoker"
                : choices.any(
                    "security_barrier", "security_invoker", "security_barrier, security_invoker"),
            ")"),
        " AS SELECT * FROM ",
        draft.maybe(8, "ONLY "),
        source,
        draft.maybe(85, " WHERE " + condition()),
        draft.maybe(35, " WITH " + choices.any("LOCAL", "CASCADED") + " CHECK OPTION"),
        Tree.option(NEXT, "GRANT ALL ON " + name + " TO " + CrossTables.everybody()),
        draft.uses(Feature.TRIGGERS, 20) ? insteadOf(name) : "");
  }

  private Tree insteadOf(String view) {
    triggeredViews.add(view);
    return Tree.option(
        NEXT,
        "CREATE TRIGGER stand_in INSTEAD OF " + choices.any("UPDATE", "DELETE"),
        " ON " + view + " FOR EACH ROW" + execute(logRow()));
  }

  String grant(CrossTable table) {
    String relation =
        table.views.isEmpty() || choices.percent(60) ? table.name : choices.of(table.views);
    // Only PostgreSQL fails the checks of a foreign key when an owner revokes its own right to
    // read.
    String privilege =
        draft.has(Feature.FOREIGN_KEYS) && draft.tables.size() > 1 && relation.equals(table.name)
            ? "INSERT"
            : choices.any("SELECT", "INSERT", "UPDATE", "DELETE", "ALL");
    String role = draft.role();
    if (draft.usesNewerSql(35)) {
      return newerGrant(relation, role);
    }
    int kind = choices.below(9);
    if (kind < 4 && !privilege.equals("SELECT") && !privilege.equals("ALL")) {
      if (grantsAllWrites) {
        return "GRANT ALL ON " + relation + " TO " + role;
      }
      splitsWrites = true;
    }
    String revoke = "REVOKE " + privilege + " ON " + relation + " FROM " + role;
    return switch (kind) {
      case 0, 1 -> revoke;
      case 2 ->
          revoke + NEXT + "GRANT SELECT (id, k, n), UPDATE (n) ON " + relation + " TO " + role;
      case 3 -> "GRANT " + privilege + " ON " + relation + " TO " + choices.any(role, "PUBLIC");
      case 4 -> "GRANT " + group() + " TO " + choices.any("fuzz_bob", "fuzz_eve");
      // In PostgreSQL 15, NOINHERIT also changes the memberships that exist.
      case 5 ->
          "ALTER ROLE "
              + role
              + choices.any(" BYPASSRLS", draft.isBeside18() ? " NOINHERIT" : " NOBYPASSRLS");
      case 6 -> "REASSIGN OWNED BY " + role + " TO " + draft.role();
      case 7 -> grantChain(relation, role);
      default -> "ALTER TABLE " + relation + " OWNER TO " + role;
    };
  }

  /// Changes MAINTAIN or the options of a membership, and lets a role use what it may have got.
  private String newerGrant(String relation, String role) {
    String member = choices.any("fuzz_bob", "fuzz_eve");
    String options = " WITH INHERIT %s, SET %s".formatted(choices.percent(50), choices.percent(50));
    switch (choices.below(4)) {
      case 0 -> draft.add("GRANT MAINTAIN ON " + relation + " TO " + choices.any(role, "PUBLIC"));
      case 1 ->
          draft.add(
              "REVOKE " + choices.any("INHERIT", "SET") + " OPTION FOR fuzz_ann FROM " + member);
      default ->
          draft.add("GRANT " + choices.any(group(), "pg_maintain") + " TO " + member + options);
    }
    draft.addAs(member, "ALTER TABLE " + relation + " OWNER TO fuzz_ann");
    return "SELECT pg_has_role('%s', 'fuzz_ann', 'SET'), has_table_privilege('%1$s', '%s', 'MAINTAIN')"
        .formatted(member, relation);
  }

  /// A grant option passes through other roles, which may be members of its holder, and is revoked.
  private String grantChain(String relation, String holder) {
    String grant = "GRANT SELECT ON " + relation + " TO %s WITH GRANT OPTION";
    draft.add(grant.formatted(holder));
    for (int i = 0; i < 2; i++) {
      draft.addAs(draft.role(), grant.formatted(draft.role()));
    }
    return "REVOKE %sSELECT ON %s FROM %s%s"
        .formatted(
            choices.any("", "GRANT OPTION FOR "), relation, holder, choices.any("", " CASCADE"));
  }

  private String group() {
    String group =
        choices.any(
            "fuzz_ann",
            "pg_read_all_data",
            splitsWrites ? "pg_read_all_data" : "pg_write_all_data");
    grantsAllWrites |= group.equals("pg_write_all_data");
    return group;
  }
}
