package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;

/// Defines the routines of a case when it first calls them. The purpose of a routine is fixed. Its
/// language, volatility, schema, owner and security are drawn.
final class CrossRoutines {
  private final CrossDraft draft;
  private final Choices choices;

  CrossRoutines(CrossDraft draft) {
    this.draft = draft;
    this.choices = draft.choices;
  }

  /// A table of one row, which only statements of its own change.
  String config() {
    return draft.once(
        "config", "CREATE TABLE config AS SELECT 3 AS level", "GRANT SELECT ON config TO PUBLIC");
  }

  String counter() {
    return draft.once("counter", "CREATE SEQUENCE counter", "GRANT ALL ON counter TO PUBLIC");
  }

  /// A schema that only one role may use.
  String vault() {
    return draft.once("vault", "CREATE SCHEMA vault", "GRANT USAGE ON SCHEMA vault TO fuzz_ann");
  }

  String level() {
    String query = "(SELECT max(level) FROM " + config() + ")";
    return function("level_of", "() RETURNS int", choices.any("STABLE", "VOLATILE"), query) + "()";
  }

  String caller() {
    String volatility = choices.any("STABLE", "VOLATILE");
    return function("caller", "() RETURNS text", volatility, "current_user::text") + "()";
  }

  /// A key that tells as whom a default was computed.
  String keyOfCaller() {
    String key = "CASE current_user::text WHEN 'fuzz_ann' THEN 1 WHEN 'fuzz_bob' THEN 2 END";
    return function("key_of_caller", "() RETURNS int", "STABLE", key) + "()";
  }

  String tidy(String argument) {
    return function("tidy", "(v text) RETURNS text", "IMMUTABLE", "btrim(v)")
        + "("
        + argument
        + ")";
  }

  /// No index calls this function, because [#replaceScaled] changes its results.
  String scaled() {
    return function("scaled", "(v numeric) RETURNS numeric", "IMMUTABLE", "v * 2");
  }

  String replaceScaled(int factor) {
    return "CREATE OR REPLACE FUNCTION %s(v numeric) RETURNS numeric IMMUTABLE %s"
        .formatted(scaled(), body("v * " + factor));
  }

  /// A function for indexes. While `fuzz.rebuild` is on, it refuses to run as the superuser.
  String bucket() {
    return draft.once(
        "bucket",
        "CREATE FUNCTION bucket(v bigint) RETURNS bigint IMMUTABLE "
            + plpgsql(
                "IF current_setting('fuzz.rebuild', true) = 'on' AND current_user = session_user"
                    + " THEN RAISE 'runs as the superuser'; END IF; RETURN v % 3;"));
  }

  String signedIn() {
    return draft.once(
            "signed_in",
            "CREATE FUNCTION signed_in() RETURNS int "
                + choices.any("STABLE ", "VOLATILE ")
                + plpgsql(
                    "IF current_user = 'fuzz_eve' THEN RAISE 'unknown' USING ERRCODE = '28000';"
                        + " END IF; RETURN 3;"))
        + "()";
  }

  String ticket() {
    String next = "nextval('" + counter() + "')";
    return choices.percent(50)
        ? next
        : function("ticket", "() RETURNS bigint", "VOLATILE", next) + "()";
  }

  /// A volatile function sees the rows that its statement has written, and a stable one does not.
  String nextNumber(CrossTable table) {
    String query =
        "(SELECT %s + 1 FROM %s)"
            .formatted(choices.any("coalesce(max(num), 0)", "count(*)"), table.name);
    String volatility = choices.any("VOLATILE", "VOLATILE", "STABLE");
    String call = function("next_" + table.name, "() RETURNS bigint", volatility, query) + "()";
    // PostgreSQL lets a volatile function see those rows also when a stable one calls it.
    // In PL/pgSQL it checks USAGE on a schema only for the session's first caller.
    // A bare call there also keeps the policies of the transaction's first caller.
    String result = draft.has(Feature.POLICIES) ? "(SELECT " + call + ")" : call;
    return choices.percent(25) && !call.startsWith("vault.")
        ? function("via_" + table.name, "() RETURNS bigint", "STABLE", result) + "()"
        : call;
  }

  /// Returns a call of a routine that changes the table.
  String change(CrossTable table, String id) {
    String kind = choices.any("bump", "purge", "put");
    String statement =
        switch (kind) {
          case "bump" -> "UPDATE %s SET n = n + 1 WHERE id = v;";
          case "purge" -> "DELETE FROM %s WHERE id = v;";
          default -> "INSERT INTO %s (id, k, n) VALUES (v + 20, 1, 1);";
        };
    String name = kind + "_" + table.name;
    String call = draft.once(name, () -> changer(name, statement.formatted(table.name)));
    return call + "(" + id + ")";
  }

  private String changer(String name, String statement) {
    String body =
        choices.any(
            "LANGUAGE sql BEGIN ATOMIC " + statement + " END",
            "LANGUAGE sql AS $$ " + statement + " $$",
            plpgsql(statement));
    boolean procedure = choices.percent(50);
    define(
        procedure ? "PROCEDURE" : "FUNCTION",
        name,
        procedure ? "(v int)" : "(v int) RETURNS void",
        body);
    return (procedure ? "CALL " : "SELECT ") + name;
  }

  String lookup(CrossTable table) {
    String name = "find_" + table.name;
    String query = "SELECT id::bigint, n::numeric FROM " + table.name + " WHERE k <= v";
    return draft.once(
        name,
        () ->
            define(
                "FUNCTION",
                name,
                "(v int) RETURNS TABLE (a bigint, b numeric) " + choices.any("STABLE", "VOLATILE"),
                choices.any(
                    "LANGUAGE sql AS $$ " + query + " $$",
                    plpgsql("RETURN QUERY " + query + ";"))));
  }

  String trigger(String name, String statements) {
    return draft.once(
        name, () -> define("FUNCTION", name, "() RETURNS trigger", plpgsql(statements)));
  }

  private String function(String name, String signature, String volatility, String expression) {
    return draft.once(
        name,
        () -> {
          String schema = draft.uses(Feature.PRIVILEGES, 15) ? vault() + "." : "";
          return define("FUNCTION", schema + name, signature + " " + volatility, body(expression));
        });
  }

  private String define(String kind, String name, String signature, String body) {
    draft.add(
        "CREATE " + kind + " " + name + signature,
        draft.maybe(35, " SECURITY DEFINER"),
        draft.maybe(30, " SET search_path = " + choices.any("public, pg_temp", "public")),
        " " + body,
        draft.maybe(50, CrossDraft.NEXT, "ALTER ROUTINE " + name + " OWNER TO " + draft.role()));
    return name;
  }

  private String body(String expression) {
    return choices.any(
        "LANGUAGE sql AS $$ SELECT " + expression + " $$",
        "LANGUAGE sql RETURN " + expression,
        plpgsql("RETURN " + expression + ";"));
  }

  private static String plpgsql(String statements) {
    return "LANGUAGE plpgsql AS $$ BEGIN " + statements + " END $$";
  }
}
