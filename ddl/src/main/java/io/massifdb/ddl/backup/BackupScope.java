package io.massifdb.ddl.backup;

import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * Whose rows a backup holds.
 *
 * @param ids of databases or of relations, ascending; empty for the cluster
 */
public record BackupScope(Kind kind, List<Long> ids) {
  public static final BackupScope CLUSTER = new BackupScope(Kind.CLUSTER, List.of());

  /** What the ids stand for. Manifests hold the constant's name. */
  public enum Kind {
    CLUSTER,
    DATABASES,
    TABLES
  }

  public BackupScope {
    ids = List.copyOf(new TreeSet<>(ids));
  }

  /** Whether the backup has the object's content, and not just its definition. */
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

  private boolean has(long id) {
    return Collections.binarySearch(ids, id) >= 0;
  }

  /** -1 for what belongs to the whole cluster. */
  public static long databaseOf(Descriptor descriptor) {
    return switch (descriptor) {
      case DatabaseDescriptor database -> database.id();
      case SchemaDescriptor schema -> schema.databaseId();
      case Relation relation -> relation.databaseId();
      case RoleDescriptor _, ClusterDescriptor _ -> -1;
    };
  }
}
