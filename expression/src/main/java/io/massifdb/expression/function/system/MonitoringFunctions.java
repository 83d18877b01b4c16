package io.massifdb.expression.function.system;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What monitoring tools ask about PostgreSQL's write-ahead log and its maintenance commands.
/// MassifDB has neither, so positions are NULL and lists are empty. A position (`pg_lsn`) is text.
public final class MonitoringFunctions {
  private static final Pattern POSITION = Pattern.compile("(\\p{XDigit}{1,8})/(\\p{XDigit}{1,8})");

  private static final List<String> UNKNOWN =
      List.of(
          "pg_current_wal_lsn() text",
          "pg_current_wal_insert_lsn() text",
          "pg_current_wal_flush_lsn() text",
          "pg_last_wal_receive_lsn() text",
          "pg_last_wal_replay_lsn() text",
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
    registry
        .strict("pg_lsn(text) text", (a, _) -> text(position(Arguments.text(a, 0))))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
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
    return POSITION.matcher(text).matches();
  }

  private static BigInteger position(String text) {
    Matcher halves = POSITION.matcher(text);
    if (!halves.matches()) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type pg_lsn: \"" + text + "\"");
    }
    return new BigInteger(halves.group(1), 16)
        .shiftLeft(32)
        .or(new BigInteger(halves.group(2), 16));
  }

  private static String text(BigInteger position) {
    return "%X/%X".formatted(position.shiftRight(32), position.intValue());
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
