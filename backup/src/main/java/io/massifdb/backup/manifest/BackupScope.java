package io.massifdb.backup.manifest;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/// The objects whose rows a backup holds.
///
/// @param ids the ids of databases or relations, ascending; empty for the cluster
public record BackupScope(Kind kind, List<Long> ids) {
  public static final BackupScope CLUSTER = new BackupScope(Kind.CLUSTER, List.of());

  /// The kind of the ids. Manifests store the constant's name.
  public enum Kind {
    CLUSTER,
    DATABASES,
    TABLES
  }

  public BackupScope {
    ids = List.copyOf(new TreeSet<>(ids));
  }

  /// Whether the backup has the object's content, and not just its definition.
  public boolean holds(Descriptor descriptor) {
    return switch (kind) {
      case CLUSTER -> true;
      case DATABASES -> has(databaseOf(descriptor));
      case TABLES ->
          has(descriptor.id())
              || (descriptor instanceof SequenceDescriptor sequence
                  && has(sequence.ownerTableId()));
    };
  }

  /// Adds all tables that are partitions or heirs of the scope's tables, at any depth, in any of
  /// the descriptor versions.
  public BackupScope withPartitions(Collection<? extends Descriptor> versions) {
    if (kind != Kind.TABLES) {
      return this;
    }
    Map<Long, List<Long>> children = new HashMap<>();
    for (Descriptor version : versions) {
      parentIds(version)
          .forEach(id -> children.computeIfAbsent(id, _ -> new ArrayList<>()).add(version.id()));
    }
    List<Long> all = new ArrayList<>(ids);
    for (int i = 0; i < all.size(); i++) {
      all.addAll(Objects.requireNonNullElse(children.remove(all.get(i)), List.of()));
    }
    return new BackupScope(kind, all);
  }

  /// Whether the scope lists a table that has children.
  public boolean hasParentTable(CatalogSnapshot catalog) {
    return Each.any(
        ids, id -> catalog.table(id).filter(it -> it.inheritance().hasChildren()).isPresent());
  }

  /// Whether the scope lists a partitioned table, to which any other table may be attached later.
  public boolean hasPartitionedTable(CatalogSnapshot catalog) {
    return Each.any(
        ids, id -> catalog.table(id).filter(TableDescriptor::isPartitioned).isPresent());
  }

  /// Whether the object is a partition or a child of a table in the scope.
  public boolean holdsParentOf(Descriptor descriptor) {
    return Each.any(parentIds(descriptor), this::has);
  }

  private static List<Long> parentIds(Descriptor descriptor) {
    if (!(descriptor instanceof TableDescriptor table)) {
      return List.of();
    }
    return table.isPartition()
        ? List.of(table.partitioning().parentId())
        : table.inheritance().parentIds();
  }

  private boolean has(long id) {
    return Collections.binarySearch(ids, id) >= 0;
  }

  /// Returns the id of the object's database, or -1 for a cluster-wide object.
  public static long databaseOf(Descriptor descriptor) {
    return switch (descriptor) {
      case DatabaseDescriptor database -> database.id();
      case SchemaDescriptor schema -> schema.databaseId();
      case Relation relation -> relation.databaseId();
      case RoleDescriptor _, ClusterDescriptor _ -> -1;
    };
  }
}
