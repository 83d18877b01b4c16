package io.massifdb.cluster.schedule;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.settings.SettingText;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/// The moments that a cron expression names, in UTC.
public interface Recurrence {
  /// Returns the first moment after `millis`, in milliseconds since 1970.
  long after(long millis);

  /// Takes the five fields of Unix's cron, a word such as `@daily`, or `@every 90m`.
  static Recurrence parse(String text) {
    String lower = text.strip().toLowerCase(Locale.ROOT);
    try {
      Recurrence parsed =
          lower.startsWith("@every ") ? every(lower.substring("@every ".length())) : cron(lower);
      var _ = parsed.after(0);
      return parsed;
    } catch (RuntimeException e) {
      // Leave the text out of the message: it may be a misplaced URI that holds secrets.
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid cron expression" + (e instanceof SqlException ? ": " + e.getMessage() : ""),
          null,
          "Write minute, hour, day, month and weekday, as '30 2 * * 1-5', or '@hourly',"
              + " '@daily', '@weekly', '@monthly', '@yearly' or '@every 90m'.");
    }
  }

  /// Periods are counted from 1970, so that a late run does not delay later ones.
  private static Recurrence every(String text) {
    Duration period = SettingText.readDuration(text);
    if (period.toSeconds() < 1) {
      throw invalidParameter("the period is less than a second");
    }
    long step = period.toMillis();
    return millis -> (millis / step + 1) * step;
  }

  private static Recurrence cron(String text) {
    String fields =
        Map.of(
                "@hourly", "0 * * * *",
                "@daily", "0 0 * * *",
                "@midnight", "0 0 * * *",
                "@weekly", "0 0 * * 0",
                "@monthly", "0 0 1 * *",
                "@yearly", "0 0 1 1 *",
                "@annually", "0 0 1 1 *")
            .getOrDefault(text, text);
    return CronFields.parse(fields);
  }
}
