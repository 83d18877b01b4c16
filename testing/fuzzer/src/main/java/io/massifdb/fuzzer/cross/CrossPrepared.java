package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Commits some of a case's transactions in two phases. The text of a step decides that, so a seed
/// gives the same steps as ever, and a shrunk case prepares the same ones.
final class CrossPrepared {
  static final String PREPARE = "PREPARE TRANSACTION 'fuzz'";
  static final String LIST =
      "SELECT gid, owner = current_user FROM pg_prepared_xacts WHERE database = current_database()";
  static final String COMMIT = "COMMIT PREPARED 'fuzz'";

  /// MassifDB prepares no transaction that has changed the schema.
  private static final Pattern KEEPS_SCHEMA =
      Pattern.compile(
          "(BEGIN|SET|SELECT|INSERT|UPDATE|DELETE|WITH|MERGE|EXECUTE|SAVEPOINT|ROLLBACK"
              + " TO|COMMIT)\\b.*");

  private CrossPrepared() {}

  static boolean suits(String step, Server postgres) throws CrossDifference {
    return step.hashCode() % 3 != 0
        && Stream.of(step.split(CrossDraft.NEXT, -1)).allMatch(KEEPS_SCHEMA.asMatchPredicate())
        // PostgreSQL refuses a transaction that has used a temporary table even in a savepoint.
        && CrossDifference.require(
                    postgres,
                    "SELECT 1 WHERE current_setting('max_prepared_transactions') <> '0' AND NOT"
                        + " EXISTS (SELECT FROM pg_class WHERE relnamespace = pg_my_temp_schema())")
                .size()
            == 1;
  }

  /// A transaction that stays prepared would keep the next case from dropping the database.
  static void discard(Server server) {
    var _ = server.run("ROLLBACK PREPARED 'fuzz'");
  }
}
