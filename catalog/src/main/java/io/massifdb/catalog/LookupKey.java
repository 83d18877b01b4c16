package io.massifdb.catalog;

import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Something other than its id by which a descriptor is found.
///
/// @param scope the id that the kind says; 0 for what is named in the whole cluster
/// @param name empty for the kinds that are no names
record LookupKey(Kind kind, long scope, String name) implements Comparable<LookupKey> {
  enum Kind {
    DATABASE_NAME,
    ROLE_NAME,
    /// In a database.
    SCHEMA_NAME,
    /// In a schema.
    RELATION_NAME,
    /// In a schema; finds the index's table.
    INDEX_NAME,
    /// In a schema.
    ROUTINE_NAME,
    /// Of a database.
    TYPE,
    /// The tables with a foreign key to a table.
    REFERENCING,
    /// The table that has the foreign key, or the deferrable key, of an oid.
    FOREIGN_KEY,
    /// Of a table.
    OWNED_SEQUENCE,
    /// The others whose definitions refer to a relation or a type.
    DEPENDENT,
    /// The tables with a column of a table's row type.
    ROW_TYPE_USER,
    /// Of a database: who has a definition that is still as it was written.
    UNRESOLVED
  }

  LookupKey(Kind kind, long scope) {
    this(kind, scope, "");
  }

  /// All keys of a descriptor; none for null.
  static Set<LookupKey> of(@Nullable Descriptor descriptor) {
    Set<LookupKey> keys = new TreeSet<>();
    if (descriptor instanceof Relation relation) {
      Kind named = relation instanceof RoutineDescriptor ? Kind.ROUTINE_NAME : Kind.RELATION_NAME;
      keys.add(new LookupKey(named, relation.schemaId(), relation.name()));
      for (Definition definition : Definition.of(relation)) {
        if (!StoredText.isResolved(definition.text())) {
          keys.add(new LookupKey(Kind.UNRESOLVED, relation.databaseId()));
        }
        definition.references().stream()
            .filter(it -> it.objectId() != relation.id())
            .forEach(it -> keys.add(new LookupKey(Kind.DEPENDENT, it.objectId())));
      }
    }
    switch (descriptor) {
      case null -> {}
      case ClusterDescriptor _ -> {}
      case RoutineDescriptor it -> {
        if (it.body().keepsSearchPath()) {
          keys.add(new LookupKey(Kind.UNRESOLVED, it.databaseId()));
        }
      }
      case DatabaseDescriptor it -> keys.add(new LookupKey(Kind.DATABASE_NAME, 0, it.name()));
      case RoleDescriptor it -> keys.add(new LookupKey(Kind.ROLE_NAME, 0, it.name()));
      case SchemaDescriptor it ->
          keys.add(new LookupKey(Kind.SCHEMA_NAME, it.databaseId(), it.name()));
      case TypeDescriptor it -> keys.add(new LookupKey(Kind.TYPE, it.databaseId()));
      case SequenceDescriptor it -> keys.add(new LookupKey(Kind.OWNED_SEQUENCE, it.ownerTableId()));
      case TableDescriptor table -> {
        for (IndexDescriptor index : table.allIndexes()) {
          if (index.isDeferrableKey()) {
            keys.add(new LookupKey(Kind.FOREIGN_KEY, index.oid()));
          }
          if (!isNameless(index, table)) {
            keys.add(new LookupKey(Kind.INDEX_NAME, table.schemaId(), index.name()));
          }
        }
        table.rowTypeTables().forEach(id -> keys.add(new LookupKey(Kind.ROW_TYPE_USER, id)));
        for (ForeignKey key : table.foreignKeys()) {
          keys.add(new LookupKey(Kind.REFERENCING, key.referencedTableId()));
          keys.add(new LookupKey(Kind.FOREIGN_KEY, key.oid()));
        }
      }
    }
    return keys;
  }

  /// The index of an implicit key, and one that is being dropped, have placeholders for names,
  /// which other tables have too.
  private static boolean isNameless(IndexDescriptor index, TableDescriptor table) {
    return index.name().startsWith("........")
        && (!index.state().isPublic() || (index.equals(table.primary()) && table.hasImplicitKey()));
  }

  @Override
  public int compareTo(LookupKey other) {
    int order = kind.compareTo(other.kind);
    if (order == 0) {
      order = Long.compare(scope, other.scope);
    }
    return order != 0 ? order : name.compareTo(other.name);
  }
}
