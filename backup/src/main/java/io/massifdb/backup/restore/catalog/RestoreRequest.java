package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupScope;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The arguments of a RESTORE statement.
///
/// @param targets the objects to restore, by their ids in the backup
/// @param database the database's new name, or the database that receives the tables; null for the
///   names in the backup
/// @param user becomes the owner of objects whose owner this cluster lacks
public record RestoreRequest(
    BackupScope targets, @Nullable String database, Set<Skipped> skipped, String user) {

  /// The kinds of objects that an option skips, instead of failing, if they need an object that is
  /// not restored.
  public enum Skipped {
    FOREIGN_KEYS,
    /// Column defaults that use a missing sequence.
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
