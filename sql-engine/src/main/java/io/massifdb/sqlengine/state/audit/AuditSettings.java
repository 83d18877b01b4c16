package io.massifdb.sqlengine.state.audit;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The location and size limit of the audit log.
///
/// @param directory null for `audit` in the data directory
/// @param bytesMax the limit for all its files together; 0 turns the log off
public record AuditSettings(@Nullable Path directory, long bytesMax) {
  public static final AuditSettings DEFAULT = new AuditSettings(null, 256L << 20);
  private static final long BYTES_MIN = 1 << 20;

  public AuditSettings {
    if (bytesMax != 0 && bytesMax < BYTES_MIN) {
      throw new IllegalArgumentException("the audit log needs at least 1 MiB, or 0 to turn it off");
    }
  }

  public Path directoryFor(Path data) {
    return directory == null ? data.resolve("audit") : directory;
  }
}
