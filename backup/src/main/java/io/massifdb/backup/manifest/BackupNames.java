package io.massifdb.backup.manifest;

import io.massifdb.kvapi.Timestamp;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/// Names a backup by its end time in UTC and its job id, so that names sort by time.
public final class BackupNames {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern NAME = Pattern.compile("(\\d{8}-\\d{6}\\.\\d{3})-\\d{1,19}");

  private BackupNames() {}

  public static String of(Timestamp end, long jobId) {
    return TIME.format(Instant.ofEpochMilli(end.millis())) + "-" + jobId;
  }

  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  public static Timestamp end(String name) {
    String time = name.substring(0, name.lastIndexOf('-'));
    return Timestamp.endOfMillis(TIME.parse(time, Instant::from).toEpochMilli());
  }

  public static String folder(String chain, String backup) {
    return chain + "/" + backup;
  }
}
