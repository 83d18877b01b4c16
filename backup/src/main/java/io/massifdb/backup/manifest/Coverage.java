package io.massifdb.backup.manifest;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Proves from a chain's manifests that its files hold all keys of an object. Only the manifests'
/// spans can show that: a manifest's catalog also describes objects whose rows were never exported,
/// and an index without files may just be empty.
public final class Coverage {
  private static final int NAMES_MAX = 20;

  private final BackupChain chain;

  /// The spans that every backup covers, from the one that exported them in full to the last.
  private final Set<KeySpan> complete;

  /// @param chain the chain up to the backup that covers the moment to restore
  public Coverage(BackupChain chain) {
    this.chain = chain;
    this.complete = new HashSet<>(chain.last().spans());
    List<KeySpan> before = List.of();
    for (Manifest manifest : chain.manifests()) {
      Set<KeySpan> continued = new HashSet<>(manifest.spans());
      // A backup that skips a span misses its deletions, so older files would bring rows back.
      before.stream().filter(span -> !continued.contains(span)).forEach(complete::remove);
      before = manifest.spans();
    }
  }

  /// @param objects the objects as of the moment to restore
  /// @throws SqlException 55000, with the names of the objects whose rows the chain lacks
  public void require(List<Descriptor> objects, CatalogSnapshot catalog) {
    List<Descriptor> lacking = Each.filter(objects, it -> !covers(it));
    if (!lacking.isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          describe(chain.last(), lacking, catalog),
          null,
          "Restore another moment or chain, or name the tables and partitions that SHOW BACKUP"
              + " lists.");
    }
  }

  private boolean covers(Descriptor object) {
    return Each.all(
        BackupContents.prefixes(object), it -> complete.contains(KeySpan.prefix(new Key(it))));
  }

  /// Describes the partitions that a backup omitted from its tables, as older releases did.
  public static Optional<String> missingPartitions(Manifest manifest) {
    List<Descriptor> versions = manifest.catalog().descriptors();
    BackupScope whole = manifest.scope().withPartitions(versions);
    Map<Long, Descriptor> lacking = new TreeMap<>();
    for (Descriptor version : versions) {
      if (whole.holdsParentOf(version) && !manifest.scope().holds(version)) {
        lacking.put(version.id(), version);
      }
    }
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of(describe(manifest, lacking.values(), manifest.catalog().at(manifest.end())));
  }

  private static String describe(
      Manifest manifest, Collection<Descriptor> lacking, CatalogSnapshot catalog) {
    return "backup \"%s\" lacks the rows of %s".formatted(manifest.name(), names(lacking, catalog));
  }

  /// Lists objects for a message. Beyond a limit it only counts them.
  public static String names(Collection<? extends Descriptor> objects, CatalogSnapshot catalog) {
    List<String> names = objects.stream().limit(NAMES_MAX).map(it -> name(it, catalog)).toList();
    int more = objects.size() - names.size();
    return String.join(", ", names) + (more == 0 ? "" : " and " + more + " more");
  }

  private static String name(Descriptor object, CatalogSnapshot catalog) {
    String schema =
        object instanceof Relation relation
            ? catalog.schema(relation.schemaId()).map(it -> it.name() + ".").orElse("")
            : "";
    return "\"" + schema + object.name() + "\"";
  }
}
