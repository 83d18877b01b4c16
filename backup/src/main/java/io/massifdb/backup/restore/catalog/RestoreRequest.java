package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupScope;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a RESTORE statement asks for.
 *
 * @param targets by their ids in the backup
 * @param database the new name of the database, or the database that takes the tables; null for the
 *     names in the backup
 * @param user owns the objects whose owners this cluster does not know
 */
public record RestoreRequest(
    BackupScope targets, @Nullable String database, Set<Skipped> skipped, String user) {

  /** What is left out, and not refused, if it needs an object that is not restored. */
  public enum Skipped {
    FOREIGN_KEYS,
    /** The defaults that draw from them. */
    SEQUENCES,
    SEQUENCE_OWNERS,
    VIEWS;

    public String option() {
      return "skip_missing_" + name().toLowerCase(Locale.ROOT);
    }
  }

  public RestoreRequest {
    skipped = Set.copyOf(skipped);
  }

  public boolean isOfCluster() {
    return targets.kind() == BackupScope.Kind.CLUSTER;
  }

  public boolean isOfTables() {
    return targets.kind() == BackupScope.Kind.TABLES;
  }
}
