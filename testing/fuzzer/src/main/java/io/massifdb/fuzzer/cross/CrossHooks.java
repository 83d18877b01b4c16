package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;

import io.massifdb.fuzzer.cases.Choices;

/// Adds at times what a database holds beside its tables: a cast by a function, event triggers that
/// describe all later DDL and guard one view, and a large object with privileges.
///
/// @param choices of its own, so that the rest of a case is the same without these steps
record CrossHooks(CrossDraft draft, Choices choices) {
  private static final int ROUNDS_PER_STEP = 16;

  void maybeAdd() {
    if (choices.below(ROUNDS_PER_STEP) == 0) {
      String step =
          switch (choices.below(3)) {
            case 0 -> cast();
            case 1 -> guardedDrop();
            default -> largeObject();
          };
      draft.add("SET ROLE " + role() + NEXT + step);
    }
  }

  private String role() {
    return choices.of(CrossDraft.ROLES);
  }

  private String cast() {
    String view =
        draft.once(
            "graded",
            "CREATE TYPE grade AS ENUM ('poor', 'fair')",
            "CREATE FUNCTION points(g grade) RETURNS int LANGUAGE sql"
                + choices.any("", " SECURITY DEFINER", " STABLE")
                + " RETURN CASE WHEN concat(g) = 'fair' AND current_user::text = 'fuzz_ann' THEN 2"
                + " ELSE 1 END",
            "CREATE CAST (grade AS int) WITH FUNCTION points"
                + choices.any("", " AS ASSIGNMENT", " AS IMPLICIT"),
            "CREATE VIEW graded AS SELECT g, g::int AS n FROM (SELECT 'fair'::grade AS g) grades",
            "GRANT SELECT ON graded TO PUBLIC");
    return "SELECT " + choices.any("n", "g::int", "g + n") + " FROM " + view;
  }

  private String guardedDrop() {
    String view =
        draft.once(
            "sealed",
            "CREATE VIEW sealed AS SELECT 1 AS one",
            "ALTER VIEW sealed OWNER TO " + role(),
            "CREATE FUNCTION guard() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN"
                + " PERFORM count(*) FROM pg_event_trigger_ddl_commands();"
                + " IF tg_event = 'sql_drop' THEN IF 'DROP VIEW sealed' IN"
                + " (SELECT tg_tag || ' ' || object_name FROM pg_event_trigger_dropped_objects())"
                + " THEN RAISE 'sealed'; END IF; END IF; END $$",
            "CREATE EVENT TRIGGER on_drop ON sql_drop EXECUTE FUNCTION guard()",
            "CREATE EVENT TRIGGER on_end ON ddl_command_end EXECUTE FUNCTION guard()");
    return "BEGIN" + NEXT + "DROP VIEW " + view + NEXT + "ROLLBACK";
  }

  private String largeObject() {
    String oid =
        draft.once(
            "7780",
            "SELECT lo_from_bytea(7780, 'shared')",
            "ALTER LARGE OBJECT 7780 OWNER TO " + role(),
            "GRANT SELECT ON LARGE OBJECT 7780 TO " + role() + " WITH GRANT OPTION");
    return choices
        .any(
            "SELECT lo_get(%s)",
            "SELECT lo_put(%s, 0, 'S')",
            "GRANT " + choices.any("SELECT", "ALL") + " ON LARGE OBJECT %s TO " + role(),
            "REVOKE ALL ON LARGE OBJECT %s FROM " + role() + " CASCADE")
        .formatted(oid);
  }
}
