package io.massifdb.catalog;

import io.massifdb.catalog.descriptor.Relation;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// The read set of a transaction's DDL: the names that it resolved or found free, and the objects
/// that it found by them. [CatalogSnapshot#recording] fills it. Thread-safe.
///
/// Enumerations are not recorded, nor are lookups of schemas and relations by id: DDL uses them to
/// search for the dependents of what it changes, and passes unrelated objects on the way. A
/// dependent that is added concurrently is caught from the other side, because the transaction that
/// adds it has read the object.
public final class CatalogReads {
  private final Set<LookupKey> names = ConcurrentHashMap.newKeySet();
  private final Set<Long> objects = ConcurrentHashMap.newKeySet();
  private final Set<LookupKey> newNames = ConcurrentHashMap.newKeySet();
  private final Set<Long> recent = ConcurrentHashMap.newKeySet();

  void addName(LookupKey name) {
    if (names.add(name)) {
      newNames.add(name);
    }
  }

  /// Starts a statement attempt, which may be undone before the client sees its results.
  public void beginAttempt() {
    recent.clear();
    newNames.clear();
  }

  /// Forgets the names that only the last attempt has looked up.
  public void undoAttempt() {
    names.removeAll(newNames);
  }

  void addObject(long id) {
    objects.add(id);
    recent.add(id);
  }

  /// The ids of the objects that were looked up since the last call.
  public SortedSet<Long> takeRecent() {
    SortedSet<Long> taken = new TreeSet<>(recent);
    recent.clear();
    return taken;
  }

  /// Visits each name with the id of the scope in which it is unique.
  public void forEachName(BiConsumer<Long, String> action) {
    new TreeSet<>(names).forEach(it -> action.accept(it.scope(), it.name()));
  }

  /// A write relies on the object that it replaces, on the names that it takes being free, on what
  /// its definitions refer to, and on the schema that it puts a relation in.
  public void addWrite(DescriptorChange change) {
    objects.add(change.id());
    if (change.after() instanceof Relation relation) {
      objects.add(relation.schemaId());
    }
    Set<LookupKey> taken = LookupKey.of(change.after());
    taken.removeAll(LookupKey.of(change.before()));
    for (LookupKey key : taken) {
      switch (key.kind()) {
        case DATABASE_NAME, ROLE_NAME, SCHEMA_NAME, ROUTINE_NAME -> addName(key);
        case RELATION_NAME, INDEX_NAME -> addNameInSchema(key.scope(), key.name());
        case TYPE, REFERENCING, PART, PARTITION, OWNED_SEQUENCE, UNRESOLVED -> {}
        case ANY_NAME, UNDERSCORED, ROW_TYPE_IN_TYPE, TENANT_ROOT, TTL -> {}
        case DEPENDENT, ROW_TYPE_USER -> objects.add(key.scope());
      }
    }
  }

  /// Relations and indexes share their names.
  void addNameInSchema(long schemaId, String name) {
    addName(new LookupKey(LookupKey.Kind.RELATION_NAME, schemaId, name));
    addName(new LookupKey(LookupKey.Kind.INDEX_NAME, schemaId, name));
  }

  public SortedSet<Long> objects() {
    return new TreeSet<>(objects);
  }

  /// Whether a lookup would have had another answer after this change.
  public boolean areInvalidatedBy(DescriptorChange change) {
    return objects.contains(change.id()) || concernsName(change);
  }

  /// Whether the change drops one of the objects, or takes or frees one of the names.
  public boolean areBrokenBy(DescriptorChange change) {
    return (change.after() == null && objects.contains(change.id())) || concernsName(change);
  }

  /// Whether the change takes or frees one of the names.
  public boolean concernsName(DescriptorChange change) {
    Set<LookupKey> before = LookupKey.of(change.before());
    Set<LookupKey> after = LookupKey.of(change.after());
    return before.stream().anyMatch(key -> !after.contains(key) && names.contains(key))
        || after.stream().anyMatch(key -> !before.contains(key) && names.contains(key));
  }
}
