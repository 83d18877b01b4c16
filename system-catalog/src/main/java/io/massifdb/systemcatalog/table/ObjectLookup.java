package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// How to get from the value of a [SystemKey] to the objects whose rows can have that value. Each
/// lookup uses an index of the catalog snapshot and may return extra objects.
public enum ObjectLookup {
  /// The value is the oid of the object or of a part of it, such as an index or an array type.
  OID,
  /// As [#OID], in a column where any number of rows have 0.
  OID_OR_ZERO,
  /// The value is the name of the object or of a part of it.
  NAME,
  /// The object is a schema, and the value its name.
  SCHEMA_NAME,
  /// The value is the oid or the name of the object's schema.
  IN_SCHEMA,
  /// The value is the oid of the table, or of one that it references, or of an index of either.
  REFERENCED,
  /// The value is the oid of the table that the object is a partition of, or of an index of it.
  PARTITIONED,
  /// Like [#OID], but skips the rows that are not about user objects, which are expensive to build.
  OID_OF_USER,
  /// The value is the oid of something that the object depends on.
  DEPENDED_ON;

  /// Returns the ids of the objects, or null if the whole table must be read.
  @Nullable SortedSet<Long> objects(KeyValues wanted, DatabaseView database) {
    SortedSet<Long> ids = new TreeSet<>();
    if (this != OID_OF_USER && this != DEPENDED_ON) {
      ids.add(RowSet.DATABASE);
    }
    switch (wanted) {
      case KeyValues.OneOf(Set<Object> values) -> {
        for (Object value : values) {
          if (!(value instanceof Long oid
              ? addByOid(oid, database, ids)
              : addByName((String) value, database, ids))) {
            return null;
          }
        }
      }
      case KeyValues.Prefix(String prefix) -> {
        if (this != NAME) {
          return null;
        }
        addNamed(
            database.catalog().idsByNamePrefix(database.id(), prefix),
            it -> it.startsWith(prefix),
            database,
            ids);
        SystemRelationViews.named(prefix, true).forEach(it -> ids.add(it.oid()));
      }
    }
    return ids;
  }

  /// Returns false if the whole table must be read.
  private boolean addByName(String name, DatabaseView database, Set<Long> ids) {
    if (this == NAME) {
      addNamed(database.catalog().idsByName(database.id(), name), name::equals, database, ids);
      SystemRelationViews.named(name, false).forEach(it -> ids.add(it.oid()));
      return true;
    }
    DatabaseView.SchemaView schema = database.schema(name).orElse(null);
    return schema == null || addByOid(schema.oid(), database, ids);
  }

  /// Returns false if the whole table must be read.
  private boolean addByOid(long oid, DatabaseView database, Set<Long> ids) {
    CatalogSnapshot catalog = database.catalog();
    List<Relation> owners = database.owners(oid);
    return switch (this) {
      case OID, OID_OR_ZERO, SCHEMA_NAME -> {
        add(owners, ids);
        if (SystemRelationViews.of(oid) != null || database.schema(oid).isPresent()) {
          ids.add(oid);
        }
        yield oid != 0 || this == OID;
      }
      case IN_SCHEMA -> {
        if (database.schema(oid).isPresent()) {
          add(catalog.relationsIn(oid), ids);
          add(catalog.routinesIn(oid), ids);
          SystemRelationViews.all().stream()
              .filter(it -> it.schemaId() == oid)
              .forEach(it -> ids.add(it.oid()));
        }
        yield true;
      }
      case REFERENCED -> {
        add(owners, ids);
        owners.stream()
            .flatMap(it -> catalog.referencing(it.id()).stream())
            .forEach(it -> add(PartitionTree.subtree(catalog, it), ids));
        yield oid != 0;
      }
      case PARTITIONED -> {
        owners.forEach(it -> addChildren(it, catalog, ids));
        yield true;
      }
      case OID_OF_USER -> {
        add(owners, ids);
        yield !owners.isEmpty();
      }
      case DEPENDED_ON -> addDependents(oid, database, ids);
      case NAME -> throw new AssertionError("an oid where a name is due: " + oid);
    };
  }

  /// Also adds the partitions that have a foreign key of the name from one of the objects.
  private static void addNamed(
      List<Long> named, Predicate<String> name, DatabaseView database, Set<Long> ids) {
    ids.addAll(named);
    for (long id : named) {
      database
          .table(id)
          .filter(table -> Each.any(table.foreignKeys(), it -> name.test(it.name())))
          .ifPresent(table -> add(PartitionTree.subtree(database.catalog(), table), ids));
    }
  }

  /// The catalog has indexes of the dependents of tables and sequences only.
  private static boolean addDependents(long oid, DatabaseView database, Set<Long> ids) {
    CatalogSnapshot catalog = database.catalog();
    Relation found = catalog.relation(oid).orElse(null);
    if (!(found instanceof TableDescriptor || found instanceof SequenceDescriptor)) {
      return false;
    }
    ids.add(oid);
    add(catalog.ownedSequences(oid), ids);
    add(catalog.referencing(oid), ids);
    addChildren(found, catalog, ids);
    add(catalog.dependentRelations(oid), ids);
    add(catalog.usersOfRowType(oid), ids);
    add(catalog.typesOfRowType(oid), ids);
    add(catalog.unresolved(database.id()), ids);
    return true;
  }

  private static void addChildren(Relation parent, CatalogSnapshot catalog, Set<Long> ids) {
    add(catalog.partitionsOf(parent.id()), ids);
    if (parent instanceof TableDescriptor table) {
      ids.addAll(table.inheritance().childIds());
    }
  }

  private static void add(List<? extends Relation> objects, Set<Long> ids) {
    objects.forEach(it -> ids.add(it.id()));
  }
}
