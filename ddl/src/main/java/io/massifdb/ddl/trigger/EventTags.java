package io.massifdb.ddl.trigger;

import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// The command tags for which event triggers fire. As in PostgreSQL, the commands about what all
/// databases share, and about event triggers themselves, have no events. Nor have those about
/// subscriptions and ALTER LARGE OBJECT, which change nothing in the catalog.
public final class EventTags {
  /// It includes the objects that MassifDB lacks, so that any dump's triggers can be created.
  private static final Pattern WITH_EVENTS =
      Pattern.compile(
          "(CREATE|ALTER|DROP) (ACCESS METHOD|AGGREGATE|CAST|COLLATION|CONSTRAINT|CONVERSION|DOMAIN"
              + "|EXTENSION|FOREIGN (DATA WRAPPER|TABLE)|FUNCTION|INDEX|LANGUAGE|MATERIALIZED VIEW"
              + "|OPERATOR( CLASS| FAMILY)?|POLICY|PROCEDURE|PUBLICATION|ROUTINE|RULE|SCHEMA"
              + "|SEQUENCE|SERVER|STATISTICS|TABLE|TRANSFORM|TRIGGER|TYPE|USER MAPPING"
              + "|TEXT SEARCH (CONFIGURATION|DICTIONARY|PARSER|TEMPLATE)|VIEW)"
              + "|ALTER DEFAULT PRIVILEGES|COMMENT|CREATE TABLE AS|DROP OWNED|GRANT"
              + "|IMPORT FOREIGN SCHEMA|REFRESH MATERIALIZED VIEW|REINDEX|REVOKE|SECURITY LABEL"
              + "|SELECT INTO");

  private static final Pattern WITHOUT_EVENTS =
      Pattern.compile(
          "(CREATE|ALTER|DROP) (DATABASE|EVENT TRIGGER|ROLE|SUBSCRIPTION|TABLESPACE)"
              + "|ALTER LARGE OBJECT|(GRANT|REVOKE) ROLE"
              + "|ALTER SYSTEM|ANALYZE|BEGIN|CALL|CHECKPOINT|CLUSTER|COMMIT|COPY|DELETE|DO|EXECUTE"
              + "|EXPLAIN|INSERT|LISTEN|LOCK TABLE|MERGE|NOTIFY|PREPARE|REASSIGN OWNED|RESET"
              + "|ROLLBACK|SELECT|SET|SHOW|TRUNCATE TABLE|UPDATE|VACUUM");

  private static final Set<String> REWRITING =
      Set.of("ALTER MATERIALIZED VIEW", "ALTER TABLE", "ALTER TYPE");

  private EventTags() {}

  public static boolean hasEvents(String tag) {
    return WITH_EVENTS.matcher(tag).matches();
  }

  /// Checks a value of WHEN TAG IN, and returns it in upper case.
  static String checked(String written, EventTrigger.Event event) {
    String tag = written.toUpperCase(Locale.ROOT);
    if (event == EventTrigger.Event.LOGIN) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "tag filtering is not supported for login event triggers");
    }
    boolean rewrites = event == EventTrigger.Event.TABLE_REWRITE;
    if (rewrites ? REWRITING.contains(tag) : hasEvents(tag)) {
      return tag;
    }
    throw rewrites || WITHOUT_EVENTS.matcher(tag).matches()
        ? new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "event triggers are not supported for " + written)
        : new SqlException(
            SqlState.SYNTAX_ERROR,
            "filter value \"" + written + "\" not recognized for filter variable \"tag\"");
  }
}
