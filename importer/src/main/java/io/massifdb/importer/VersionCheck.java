package io.massifdb.importer;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Says which value of the target's `sql.postgresql_version` the source needs. The target takes the
/// SQL of every version, so apart from the roles only the shape of the system tables matters.
final class VersionCheck {
  /// The oldest source whose system tables are nearer to those of 18 than to those of 15.
  private static final int LIKE_18_SINCE = 16;

  private static final String MOVE_UP =
      "run SET CLUSTER SETTING sql.postgresql_version = '18' at the target";
  private static final Pattern MISSING =
      Pattern.compile("(?:column|relation) \"?(?:\\w+\\.)*(\\w+)\"? does not exist");
  private static final String SYSTEM_NAMES =
      """
      SELECT DISTINCT unnest(ARRAY[relname, attname]) FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
      WHERE relnamespace IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace) AND attnum > 0\
      """;

  private VersionCheck() {}

  /// Runs after the trial, whose refusals it explains.
  static void run(Server source, Server target, Report report) throws ImportException {
    int own = source.majorVersion();
    int reported = target.majorVersion();
    if (own == reported) {
      return;
    }
    boolean behind = own >= LIKE_18_SINCE && reported < LIKE_18_SINCE;
    boolean ahead = own < LIKE_18_SINCE && reported >= LIKE_18_SINCE;
    report.warn(
        "the source runs PostgreSQL %d, and the target reports %d and has its system tables%s"
            .formatted(
                own,
                reported,
                behind ? "; if clients need those of a newer version, " + MOVE_UP : ""));
    Set<String> lacking = behind || ahead ? lackingSystemNames(source, target, report) : Set.of();
    if (!lacking.isEmpty()) {
      report.block(
          "the source's objects use %s, which the target's system tables lack at version %d; %s"
              .formatted(
                  String.join(", ", lacking),
                  reported,
                  behind ? MOVE_UP : "import into a cluster at version 15"));
    }
  }

  private static Set<String> lackingSystemNames(Server source, Server target, Report report)
      throws ImportException {
    Set<String> missed = new TreeSet<>();
    for (String blocker : report.blockers()) {
      MISSING.matcher(blocker).results().forEach(it -> missed.add(it.group(1)));
    }
    if (!missed.isEmpty()) {
      missed.retainAll(Set.copyOf(source.column(SYSTEM_NAMES)));
      target.column(SYSTEM_NAMES).forEach(missed::remove);
    }
    return missed;
  }
}
