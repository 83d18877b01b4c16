package io.massifdb.backup.manifest;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Decides from the history of the catalog which descriptors and keys belong in a backup.
public final class BackupContents {
  private BackupContents() {}

  /// Selects the descriptors to back up, never temporary ones. A cluster backup has all others. Any
  /// other backup has those of the databases that it touches, and the roles without their
  /// passwords.
  public static CatalogHistory catalog(CatalogHistory all, BackupScope scope) {
    Set<Long> databases = new HashSet<>();
    Set<Long> temporary = new HashSet<>();
    for (Descriptor descriptor : all.descriptors()) {
      if (scope.holds(descriptor)) {
        databases.add(BackupScope.databaseOf(descriptor));
      }
      if (descriptor instanceof SchemaDescriptor && CatalogNames.isTemporary(descriptor.name())) {
        temporary.add(descriptor.id());
      }
    }
    Set<Long> wanted = new HashSet<>();
    for (Descriptor descriptor : all.descriptors()) {
      long schema = descriptor instanceof Relation relation ? relation.schemaId() : descriptor.id();
      if (descriptor instanceof RoleDescriptor
          || (databases.contains(BackupScope.databaseOf(descriptor))
              && !temporary.contains(schema))) {
        wanted.add(descriptor.id());
      }
    }
    return new CatalogHistory(
        all.revisions().stream()
            .filter(revision -> wanted.contains(revision.id()))
            .map(revision ->
                scope.kind() == BackupScope.Kind.CLUSTER ? revision : withoutPassword(revision))
            .toList());
  }

  private static CatalogHistory.Revision withoutPassword(CatalogHistory.Revision revision) {
    return revision.descriptor() instanceof RoleDescriptor role
        ? new CatalogHistory.Revision(revision.id(), revision.at(), role.withScramVerifier(null))
        : revision;
  }

  /// Returns a part for every index that exists at some time in the backup, in key order.
  ///
  /// An index that the parent backup lacks is exported in full. Its changes since the start would
  /// not be enough: a bulk load writes its rows below its transaction's begin timestamp, which may
  /// precede the start, and they become visible only when the catalog change commits later.
  ///
  /// @param covered the spans of the parent backup
  public static List<ExportPart> parts(
      BackupSpec spec, CatalogHistory catalog, List<KeySpan> covered) {
    Set<KeySpan> continued = new HashSet<>(covered);
    Map<Key, ExportPart> parts = new TreeMap<>();
    for (CatalogHistory.Revision revision : catalog.revisions()) {
      Descriptor descriptor = revision.descriptor();
      if (descriptor == null || !spec.scope().holds(descriptor)) {
        continue;
      }
      List<byte[]> prefixes = prefixes(descriptor);
      for (int i = 0; i < prefixes.size(); i++) {
        KeySpan span = KeySpan.prefix(new Key(prefixes.get(i)));
        boolean whole = !continued.contains(span);
        Timestamp from = whole ? Timestamp.max(revision.at(), spec.base()) : spec.start();
        boolean primary = i == 0 && descriptor instanceof TableDescriptor;
        parts.putIfAbsent(span.start(), new ExportPart(span, from, whole, revision.id(), primary));
      }
    }
    return List.copyOf(parts.values());
  }

  /// Returns the key prefixes of the object's data, with the primary index first.
  static List<byte[]> prefixes(Descriptor descriptor) {
    List<byte[]> prefixes = new ArrayList<>();
    if (descriptor instanceof DatabaseDescriptor) {
      prefixes.add(KeyCodec.tablePrefix(StorageId.ungrouped(descriptor.id()))); // its large objects
    } else if (descriptor instanceof TableDescriptor table && !table.isView()) {
      prefixes.add(KeyCodec.indexPrefix(table.storageId(), table.primary().id()));
      table.indexes().stream()
          .filter(index -> index.state().isPublic())
          .forEach(index -> prefixes.add(KeyCodec.indexPrefix(table.storageId(), index.id())));
    }
    return prefixes;
  }

  /// Whether the object is the root of a set of tenant groups, or has its keys in a group.
  public static boolean isGrouped(Descriptor descriptor) {
    return descriptor instanceof TableDescriptor table
        && (!table.tenancy().groupName().isEmpty()
            || table.tenancy().groupNumber() != GroupKeys.NONE);
  }

  /// Returns the spans that no checkpoint covers, in key order.
  public static List<KeySpan> gaps(List<Exported> done) {
    List<KeySpan> gaps = new ArrayList<>();
    Key next = Key.MIN;
    for (KeySpan span :
        done.stream().map(Exported::span).sorted(Comparator.comparing(KeySpan::start)).toList()) {
      if (span.start().compareTo(next) < 0) {
        throw new AssertionError("checkpoints of a backup overlap");
      }
      if (next.compareTo(span.start()) < 0) {
        gaps.add(new KeySpan(next, span.start()));
      }
      next = span.end();
    }
    gaps.add(new KeySpan(next, Key.MAX));
    return gaps;
  }
}
