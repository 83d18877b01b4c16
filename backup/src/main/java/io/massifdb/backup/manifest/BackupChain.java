package io.massifdb.backup.manifest;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.definition.DefinitionMigration;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import java.time.Instant;
import java.util.List;

/// A full backup and incremental ones, each of which begins where the one before it ends.
///
/// @param manifests the full backup first
public record BackupChain(List<Manifest> manifests) {
  public BackupChain {
    manifests = List.copyOf(manifests);
  }

  public String name() {
    return manifests.getFirst().name();
  }

  public Manifest last() {
    return manifests.getLast();
  }

  /// The first moment that can be restored.
  public Timestamp from() {
    return manifests.getFirst().end();
  }

  /// The last moment that can be restored.
  public Timestamp to() {
    return last().end();
  }

  /// Returns the backups needed to restore the moment, or throws 22023 if the chain does not cover
  /// it.
  public List<Manifest> upTo(Timestamp moment) {
    for (int i = 0; i < manifests.size(); i++) {
      if (manifests.get(i).covers(moment)) {
        return manifests.subList(0, i + 1);
      }
    }
    boolean within = moment.isAfter(from()) && moment.isBefore(to());
    throw new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "backup \"%s\" does not cover %s".formatted(name(), text(moment)),
        within
            ? "The incremental backup of that time was made without revision history."
            : "It covers %s to %s.".formatted(text(from()), text(to())),
        "SHOW BACKUP lists the moments that can be restored.");
  }

  /// The catalog of a moment, with its definitions in today's form.
  public CatalogSnapshot catalogAt(Timestamp moment) {
    return DefinitionMigration.of(upTo(moment).getLast().catalog().at(moment));
  }

  private static Instant text(Timestamp moment) {
    return Instant.ofEpochMilli(moment.millis());
  }
}
