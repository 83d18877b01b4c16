package io.massifdb.catalog;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.DomainType;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A secondary key by which a descriptor is found.
///
/// @param scope the id of the enclosing object, which depends on the kind; 0 for cluster-wide names
/// @param name empty for kinds that are not names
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
    /// The types of a database.
    TYPE,
    /// The tables with a foreign key to a table.
    REFERENCING,
    /// The table that has the index, foreign key, trigger or policy of an oid, or the type whose
    /// arrays have it.
    PART,
    /// The relations of a database that have the name, or an index, constraint, trigger or policy
    /// with it. The key holds the name's [#stem].
    ANY_NAME,
    /// In a schema: the relations whose names begin with an underscore, by their [#stem].
    UNDERSCORED,
    /// The partitions of a table, including one whose detach is pending.
    PARTITION,
    /// The tables of a database that have the parameter `tenant_group`.
    TENANT_ROOT,
    /// The tables of all databases that have a TTL.
    TTL,
    /// The sequences that a table owns.
    OWNED_SEQUENCE,
    /// The other objects whose definitions refer to a relation or a type.
    DEPENDENT,
    /// The tables with a column of a table's row type.
    ROW_TYPE_USER,
    /// The types that are made of a table's row type.
    ROW_TYPE_IN_TYPE,
    /// The objects of a database whose definitions are still stored without id references.
    UNRESOLVED
  }

  LookupKey(Kind kind, long scope) {
    this(kind, scope, "");
  }

  /// A name without its leading underscores, which a type shares with the type of its arrays.
  static String stem(String name) {
    int start = 0;
    while (start < name.length() && name.charAt(start) == '_') {
      start++;
    }
    return name.substring(start);
  }

  /// All keys of a descriptor; none for null.
  static Set<LookupKey> of(@Nullable Descriptor descriptor) {
    Set<LookupKey> keys = new TreeSet<>();
    if (descriptor instanceof Relation relation) {
      Kind named = relation instanceof RoutineDescriptor ? Kind.ROUTINE_NAME : Kind.RELATION_NAME;
      keys.add(new LookupKey(named, relation.schemaId(), relation.name()));
      addName(keys, relation, relation.name());
      if (relation.name().startsWith("_")) {
        keys.add(new LookupKey(Kind.UNDERSCORED, relation.schemaId(), stem(relation.name())));
      }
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
      case TypeDescriptor it -> {
        keys.add(new LookupKey(Kind.TYPE, it.databaseId()));
        keys.add(new LookupKey(Kind.PART, it.arrayOid()));
        it.type()
            .base()
            .rowTypeTables()
            .forEach(id -> keys.add(new LookupKey(Kind.ROW_TYPE_IN_TYPE, id)));
        DomainType domain = it.type().domain();
        if (domain != null) {
          domain.checks().forEach(check -> addName(keys, it, check.name()));
          NotNullNames.of(it).ifPresent(name -> addName(keys, it, name));
        }
      }
      case SequenceDescriptor it -> keys.add(new LookupKey(Kind.OWNED_SEQUENCE, it.ownerTableId()));
      case TableDescriptor table -> {
        for (IndexDescriptor index : table.allIndexes()) {
          addPart(keys, table, index.oid(), index.name());
          if (!isNameless(index, table)) {
            keys.add(new LookupKey(Kind.INDEX_NAME, table.schemaId(), index.name()));
          }
        }
        table.rowTypeTables().forEach(id -> keys.add(new LookupKey(Kind.ROW_TYPE_USER, id)));
        for (ForeignKey key : table.foreignKeys()) {
          keys.add(new LookupKey(Kind.REFERENCING, key.referencedTableId()));
          addPart(keys, table, key.oid(), key.name());
        }
        table.checks().forEach(it -> addName(keys, table, it.name()));
        NotNullNames.of(table).values().forEach(name -> addName(keys, table, name));
        table.triggers().list().forEach(it -> addPart(keys, table, it.oid(), it.name()));
        for (Policy policy : table.properties().security().policies()) {
          addPart(keys, table, policy.id(), policy.name());
        }
        if (!table.tenancy().groupName().isEmpty()) {
          keys.add(new LookupKey(Kind.TENANT_ROOT, table.databaseId()));
        }
        if (table.ttl() != null) {
          keys.add(new LookupKey(Kind.TTL, 0));
        }
        if (table.partitioning().boundingId() != 0) {
          keys.add(new LookupKey(Kind.PARTITION, table.partitioning().boundingId()));
        }
      }
    }
    return keys;
  }

  private static void addPart(Set<LookupKey> keys, Relation owner, long oid, String name) {
    keys.add(new LookupKey(Kind.PART, oid));
    addName(keys, owner, name);
  }

  private static void addName(Set<LookupKey> keys, Relation owner, String name) {
    keys.add(new LookupKey(Kind.ANY_NAME, owner.databaseId(), stem(name)));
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
