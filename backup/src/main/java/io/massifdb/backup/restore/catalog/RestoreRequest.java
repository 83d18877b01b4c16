package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupScope;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The arguments of a RESTORE statement.
///
/// @param targets the objects to restore, by their ids in the backup
/// @param database the database's new name, or the database that receives the tables; null for the
///   names in the backup
/// @param user becomes the owner of objects whose owner this cluster lacks
/// @param table the new name of the one table; null for its name in the backup
/// @param live maps relations that are not restored to the existing ones that stand for them
/// @param fromHistory whether the source is this cluster's own history, where all ids still hold
public record RestoreRequest(
    BackupScope targets,
    @Nullable String database,
    Set<Skipped> skipped,
    String user,
    @Nullable String table,
    Map<Long, Long> live,
    boolean fromHistory) {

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
    live = Collections.unmodifiableSortedMap(new TreeMap<>(live));
  }

  /// A restore from a backup that neither renames a table nor binds to existing relations.
  public RestoreRequest(
      BackupScope targets, @Nullable String database, Set<Skipped> skipped, String user) {
    this(targets, database, skipped, user, null, Map.of(), false);
  }

  public RestoreRequest withLive(Map<Long, Long> others) {
    return new RestoreRequest(targets, database, skipped, user, table, others, fromHistory);
  }

  /// Whether the objects return under their names and to their databases, and not as copies.
  public boolean isInPlace() {
    return table == null && database == null;
  }

  public boolean isOfCluster() {
    return targets.kind() == BackupScope.Kind.CLUSTER;
  }

  public boolean isOfTables() {
    return targets.kind() == BackupScope.Kind.TABLES;
  }
}
