package io.massifdb.expression.function.system;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.Lsns;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/// The functions by which monitoring tools inspect PostgreSQL's write-ahead log and maintenance
/// commands. MassifDB has neither, so a standby's positions are NULL and lists are empty.
public final class MonitoringFunctions {

  private static final List<String> UNKNOWN =
      List.of(
          "pg_last_wal_receive_lsn() pg_lsn",
          "pg_last_wal_replay_lsn() pg_lsn",
          "pg_last_xact_replay_timestamp() timestamptz");

  private MonitoringFunctions() {}

  public static void register(FunctionRegistry registry) {
    // Evaluated at the gateway, since other nodes may run a release that lacks them.
    for (String signature : UNKNOWN) {
      registry.strict(signature, (_, _) -> null).with(Flag.STABLE, Flag.GATEWAY_ONLY);
    }
    registry
        .strict("pg_is_wal_replay_paused() bool", (_, _) -> false)
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    ReplicationFunctions.register(registry);
    // Before there was a type pg_lsn, positions were text.
    registry
        .strict(
            "pg_wal_lsn_diff(text,text) numeric",
            (a, _) ->
                Numeric.of(position(Arguments.text(a, 0)).subtract(position(Arguments.text(a, 1)))))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    for (String name : List.of("pg_ls_waldir", "pg_ls_archive_statusdir")) {
      registry
          .rows(name + "() record", (_, _) -> Collections.emptyIterator())
          .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    }
    registry
        .rows("pg_stat_get_progress_info(text) record", (a, _) -> progress(Arguments.text(a, 0)))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  /// Whether the text is a position in the log, such as `16/B374D848`.
  public static boolean isPosition(String text) {
    return Lsns.isValid(text);
  }

  private static BigInteger position(String text) {
    return new BigInteger(1, Lsns.datum(Lsns.parse(text)));
  }

  /// Only for the commands that never run here; an empty answer about others could mislead.
  private static Iterator<RecordValue> progress(String command) {
    if (!List.of("VACUUM", "CLUSTER", "BASEBACKUP").contains(command.toUpperCase(Locale.ROOT))) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "pg_stat_get_progress_info is not supported for \"" + command + "\"",
          null,
          "Use pg_stat_progress_copy or pg_stat_progress_create_index.");
    }
    return Collections.emptyIterator();
  }
}
