package io.massifdb.catalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogDependencies.Question;
import io.massifdb.catalog.LookupKey.Kind;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.collect.PersistentMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The whole catalog of the cluster at one moment. Immutable, so that a statement sees one state
/// from parsing to planning.
///
/// A lookup and a `with...` take logarithmic time, and [#changesSince] finds what DDL changed
/// without visiting the rest. [#relations], [#tables] and [#sequences] visit every relation of the
/// cluster, and any DDL ends a plan that was made from an enumeration: keep them off the paths of
/// ordinary statements.
///
/// Every enumeration is in order of id. Each `with...` makes a new snapshot of the same version;
/// whoever commits it calls [#withVersion].
public final class CatalogSnapshot implements Owner.Roles {
  private static final CatalogSnapshot EMPTY =
      new CatalogSnapshot(
          0, new Contents(byId(), byId(), byId(), byId(), byId(), Lookups.EMPTY), null, null);

  private final long version;
  private final Contents contents;
  private final @Nullable CatalogDependencies asked;
  private final @Nullable CatalogReads reads;
  private final DerivedValueCache derivations;

  private record Contents(
      PersistentMap<Long, DatabaseDescriptor> databases,
      PersistentMap<Long, SchemaDescriptor> schemas,
      PersistentMap<Long, Relation> relations,
      PersistentMap<Long, RoleDescriptor> roles,
      PersistentMap<Long, ClusterDescriptor> cluster,
      Lookups lookups) {

    /// @param keep false removes the object
    Contents changed(Descriptor object, boolean keep) {
      return switch (object) {
        case DatabaseDescriptor it ->
            new Contents(
                changed(databases, it, keep),
                schemas,
                relations,
                roles,
                cluster,
                indexed(databases, it, keep));
        case SchemaDescriptor it ->
            new Contents(
                databases,
                changed(schemas, it, keep),
                relations,
                roles,
                cluster,
                indexed(schemas, it, keep));
        case Relation it ->
            new Contents(
                databases,
                schemas,
                changed(relations, it, keep),
                roles,
                cluster,
                indexed(relations, it, keep));
        case RoleDescriptor it ->
            new Contents(
                databases,
                schemas,
                relations,
                changed(roles, it, keep),
                cluster,
                indexed(roles, it, keep));
        case ClusterDescriptor it ->
            new Contents(databases, schemas, relations, roles, changed(cluster, it, keep), lookups);
      };
    }

    private static <T extends Descriptor> PersistentMap<Long, T> changed(
        PersistentMap<Long, T> map, T object, boolean keep) {
      return keep ? map.with(object.id(), object) : map.without(object.id());
    }

    private <T extends Descriptor> Lookups indexed(
        PersistentMap<Long, T> map, T object, boolean keep) {
      return lookups.changed(object.id(), map.get(object.id()), keep ? object : null);
    }
  }

  private CatalogSnapshot(
      long version,
      Contents contents,
      @Nullable CatalogDependencies asked,
      @Nullable CatalogReads reads) {
    this(version, contents, asked, reads, new DerivedValueCache());
  }

  private CatalogSnapshot(
      long version,
      Contents contents,
      @Nullable CatalogDependencies asked,
      @Nullable CatalogReads reads,
      DerivedValueCache derivations) {
    this.derivations = derivations;
    this.version = version;
    this.contents = contents;
    this.asked = asked;
    this.reads = reads;
  }

  private static <T> PersistentMap<Long, T> byId() {
    return PersistentMap.empty(Long::longValue);
  }

  public static CatalogSnapshot empty() {
    return EMPTY;
  }

  public static CatalogSnapshot of(
      long version,
      Collection<DatabaseDescriptor> databases,
      Collection<SchemaDescriptor> schemas,
      Collection<? extends Relation> relations,
      Collection<RoleDescriptor> roles) {
    Contents contents = EMPTY.contents;
    for (Collection<? extends Descriptor> kind : List.of(databases, schemas, relations, roles)) {
      for (Descriptor descriptor : kind) {
        contents = contents.changed(descriptor, true);
      }
    }
    return new CatalogSnapshot(version, contents, null, null);
  }

  /// Returns the same catalog, recording the lookups that a plan depends on.
  public CatalogSnapshot trackingDependencies(CatalogDependencies dependencies) {
    var _ = dependencies.note(new Question.VersionOfPostgres(), Optional.of(postgresVersion()));
    return new CatalogSnapshot(version, contents, dependencies, reads, derivations);
  }

  /// Returns the same catalog, recording what DDL reads. Derived snapshots also record, except
  /// those from [#withVersion].
  public CatalogSnapshot recording(CatalogReads into) {
    return new CatalogSnapshot(version, contents, asked, into, derivations);
  }

  /// The number of the last DDL commit that it includes.
  public long version() {
    return version;
  }

  /// Returns the cached value of this class for a database, computing it if absent. All sessions
  /// share it, so it must be thread-safe and depend only on the catalog. Any change, committed or
  /// not, yields a snapshot with an empty cache.
  ///
  /// @param make gets a snapshot that records no reads or dependencies
  public <T> T derived(Class<T> kind, long databaseId, Function<CatalogSnapshot, T> make) {
    dependOnWholeCatalog();
    return derivations.get(
        kind,
        databaseId,
        () -> make.apply(new CatalogSnapshot(version, contents, null, null, derivations)));
  }

  /// The number of the cluster's tables, views, sequences, types and routines, rounded up to a
  /// power of two so that a plan which relies on it outlasts most DDL.
  public int roughSize() {
    int size = Integer.highestOneBit(2 * Math.max(1, contents.lookups.relationCount()) - 1);
    if (asked != null) {
      asked.note(new Question.RoughSize(), Optional.of(size));
    }
    return size;
  }

  /// No relation of the cluster has a higher id.
  public long highestRelationId() {
    dependOnWholeCatalog();
    return Objects.requireNonNullElse(contents.relations.lastKey(), 0L);
  }

  // ---- enumerations

  public Collection<DatabaseDescriptor> databases() {
    dependOnWholeCatalog();
    return contents.databases.values();
  }

  public Collection<SchemaDescriptor> schemas() {
    dependOnWholeCatalog();
    return contents.schemas.values();
  }

  /// The schemas of one database, without the system ones.
  public List<SchemaDescriptor> schemas(long databaseId) {
    dependOnWholeCatalog();
    return contents.lookups.ids(Kind.SCHEMA_NAME, databaseId).stream()
        .map(id -> requireNonNull(contents.schemas.get(id)))
        .toList();
  }

  public Collection<Relation> relations() {
    dependOnWholeCatalog();
    return contents.relations.values();
  }

  /// The tables and views of one database.
  public List<TableDescriptor> tables(long databaseId) {
    return ofDatabase(databaseId, TableDescriptor.class);
  }

  public List<SequenceDescriptor> sequences(long databaseId) {
    return ofDatabase(databaseId, SequenceDescriptor.class);
  }

  private <T> List<T> ofDatabase(long databaseId, Class<T> kind) {
    List<T> found = new ArrayList<>();
    for (Relation relation : relations()) {
      if (kind.isInstance(relation) && relation.databaseId() == databaseId) {
        found.add(kind.cast(relation));
      }
    }
    return found;
  }

  /// The types that users defined in one database.
  public List<TypeDescriptor> types(long databaseId) {
    dependOnWholeCatalog();
    return indexed(Kind.TYPE, databaseId, TypeDescriptor.class);
  }

  /// Returns only the stored roles.
  public Collection<RoleDescriptor> roles() {
    dependOnWholeCatalog();
    return contents.roles.values();
  }

  /// The stored roles and the predefined ones.
  public List<RoleDescriptor> allRoles() {
    return Stream.concat(roles().stream(), unstoredRoles().filter(this::isListed))
        .sorted(Comparator.comparingLong(RoleDescriptor::id))
        .toList();
  }

  /// False for a predefined role that the cluster's version of PostgreSQL lacks, until it is used.
  public boolean isListed(RoleDescriptor role) {
    return !PredefinedRole.isNewer(role.id())
        || contents.roles.get(role.id()) != null
        || postgresVersion().listsLaterObjects();
  }

  /// The predefined roles whose id and name no stored role has.
  private Stream<RoleDescriptor> unstoredRoles() {
    return Stream.of(PredefinedRole.values())
        .filter(it -> contents.roles.get(it.id()) == null)
        .filter(
            it -> contents.lookups.ids(new LookupKey(Kind.ROLE_NAME, 0, it.roleName())).isEmpty())
        .map(PredefinedRole::descriptor);
  }

  private Optional<RoleDescriptor> unstoredRole(Predicate<RoleDescriptor> wanted) {
    return recorded(unstoredRoles().filter(wanted).findFirst().orElse(null));
  }

  /// The tables, views, sequences and types of one schema.
  public List<Relation> relationsIn(long schemaId) {
    dependOnWholeCatalog();
    return indexed(Kind.RELATION_NAME, schemaId, Relation.class);
  }

  public List<RoutineDescriptor> routinesIn(long schemaId) {
    dependOnWholeCatalog();
    return indexed(Kind.ROUTINE_NAME, schemaId, RoutineDescriptor.class);
  }

  /// The sequences that columns of the table own.
  public List<SequenceDescriptor> ownedSequences(long tableId) {
    dependOnWholeCatalog();
    return indexed(Kind.OWNED_SEQUENCE, tableId, SequenceDescriptor.class);
  }

  /// Returns the sequences of a serial or identity column, and those assigned by OWNED BY.
  public List<SequenceDescriptor> ownedSequences(long tableId, int columnId) {
    return ownedSequences(tableId).stream().filter(it -> it.ownerColumnId() == columnId).toList();
  }

  /// The tables that have a foreign key to this one, which may be among them. A plan may depend on
  /// those keys and on nothing else of the tables: a commit that changes a key also makes a new
  /// version of the referenced table.
  public List<TableDescriptor> referencing(long tableId) {
    var _ = relation(tableId);
    return indexed(Kind.REFERENCING, tableId, TableDescriptor.class);
  }

  /// The tables of a database that have the parameter `tenant_group`.
  public List<TableDescriptor> tenantRoots(long databaseId) {
    dependOnWholeCatalog();
    return indexed(Kind.TENANT_ROOT, databaseId, TableDescriptor.class);
  }

  /// The tables of all databases that have a TTL.
  public List<TableDescriptor> tablesWithTtl() {
    dependOnWholeCatalog();
    return indexed(Kind.TTL, 0, TableDescriptor.class);
  }

  /// The tables with a column that has the row type of this one, or is made of it.
  public List<TableDescriptor> usersOfRowType(long tableId) {
    dependOnWholeCatalog();
    return indexed(Kind.ROW_TYPE_USER, tableId, TableDescriptor.class);
  }

  /// The users' types that are made of the row type of this table.
  public List<TypeDescriptor> typesOfRowType(long tableId) {
    dependOnWholeCatalog();
    return indexed(Kind.ROW_TYPE_IN_TYPE, tableId, TypeDescriptor.class);
  }

  /// The definitions of other objects that refer to a relation or a type.
  public List<Definition> dependents(long id) {
    return dependentRelations(id).stream()
        .flatMap(owner -> Definition.of(owner).stream())
        .filter(it -> it.dependsOn(id, 0))
        .toList();
  }

  /// The relations whose definitions refer to a relation or a type.
  public List<Relation> dependentRelations(long id) {
    dependOnWholeCatalog();
    return indexed(Kind.DEPENDENT, id, Relation.class);
  }

  /// The partitions of a table, including one whose detach is pending.
  public List<TableDescriptor> partitionsOf(long tableId) {
    dependOnWholeCatalog();
    return indexed(Kind.PARTITION, tableId, TableDescriptor.class);
  }

  /// The table that has an index, a foreign key, a trigger or a policy of this oid, or the type
  /// whose arrays have it.
  public List<Relation> ownersOfPart(long oid) {
    dependOnWholeCatalog();
    return indexed(Kind.PART, oid, Relation.class);
  }

  /// The ids of the relations of a database that have this name, or an index, a constraint, a
  /// trigger or a policy of this name. Leading underscores are not compared.
  public List<Long> idsByName(long databaseId, String name) {
    dependOnWholeCatalog();
    return contents.lookups.ids(new LookupKey(Kind.ANY_NAME, databaseId, LookupKey.stem(name)));
  }

  /// As [#idsByName], for every name with this prefix. An id may come several times.
  public List<Long> idsByNamePrefix(long databaseId, String prefix) {
    dependOnWholeCatalog();
    return contents.lookups.idsByPrefix(
        new LookupKey(Kind.ANY_NAME, databaseId, LookupKey.stem(prefix)));
  }

  /// The relations of a schema whose names differ from this one in leading underscores at most.
  public List<Relation> namedAlike(long schemaId, String name) {
    dependOnWholeCatalog();
    return Stream.of(Kind.RELATION_NAME, Kind.UNDERSCORED)
        .map(kind -> new LookupKey(kind, schemaId, LookupKey.stem(name)))
        .flatMap(key -> contents.lookups.ids(key).stream())
        .sorted()
        .map(id -> requireNonNull(contents.relations.get(id)))
        .toList();
  }

  /// Returns the objects whose definitions an earlier release stored without id references.
  public List<Relation> unresolved(long databaseId) {
    dependOnWholeCatalog();
    return indexed(Kind.UNRESOLVED, databaseId, Relation.class);
  }

  private <T> List<T> indexed(Kind kind, long scope, Class<T> type) {
    return contents.lookups.ids(kind, scope).stream()
        .map(id -> type.cast(requireNonNull(contents.relations.get(id))))
        .toList();
  }

  // ---- lookups

  public ClusterDescriptor cluster() {
    dependOnWholeCatalog();
    if (reads != null) {
      reads.addObject(ClusterDescriptor.ID);
    }
    return Objects.requireNonNullElse(
        contents.cluster.get(ClusterDescriptor.ID), ClusterDescriptor.UNSET);
  }

  /// The version of PostgreSQL that the cluster presents itself as. Asking records nothing, since a
  /// change of it ends every plan and conflicts with all DDL.
  public PostgresVersion postgresVersion() {
    ClusterDescriptor cluster = contents.cluster.get(ClusterDescriptor.ID);
    return cluster == null ? PostgresVersion.UNSTATED : cluster.postgresVersion();
  }

  public Optional<DatabaseDescriptor> database(String name) {
    Optional<DatabaseDescriptor> found = named(contents.databases, Kind.DATABASE_NAME, 0, name);
    return asked == null ? found : asked.note(new Question.DatabaseNamed(name), found);
  }

  public Optional<DatabaseDescriptor> database(long id) {
    Optional<DatabaseDescriptor> found = recorded(contents.databases.get(id));
    return asked == null ? found : asked.note(new Question.DatabaseOf(id), found);
  }

  public Optional<SchemaDescriptor> schema(long databaseId, String name) {
    Optional<SchemaDescriptor> found = named(contents.schemas, Kind.SCHEMA_NAME, databaseId, name);
    return asked == null ? found : asked.note(new Question.SchemaNamed(databaseId, name), found);
  }

  public Optional<SchemaDescriptor> schema(long id) {
    Optional<SchemaDescriptor> found = Optional.ofNullable(contents.schemas.get(id));
    return asked == null ? found : asked.note(new Question.SchemaOf(id), found);
  }

  @Override
  public Optional<RoleDescriptor> role(String name) {
    dependOnWholeCatalog();
    Optional<RoleDescriptor> stored = named(contents.roles, Kind.ROLE_NAME, 0, name);
    return stored.isPresent() || !name.startsWith("pg_")
        ? stored
        : unstoredRole(it -> it.name().equals(name));
  }

  @Override
  public Optional<RoleDescriptor> role(long id) {
    dependOnWholeCatalog();
    return recorded(contents.roles.get(id)).or(() -> unstoredRole(it -> it.id() == id));
  }

  public Optional<Relation> relation(long id) {
    Optional<Relation> found = Optional.ofNullable(contents.relations.get(id));
    return asked == null ? found : asked.note(new Question.RelationOf(id), found);
  }

  public Optional<TableDescriptor> table(long id) {
    return asTable(relation(id));
  }

  public Optional<RoutineDescriptor> routine(long id) {
    return relation(id)
        .filter(RoutineDescriptor.class::isInstance)
        .map(RoutineDescriptor.class::cast);
  }

  public List<RoutineDescriptor> routines(long databaseId, String schemaName, String name) {
    List<RoutineDescriptor> found = new ArrayList<>();
    for (long schemaId :
        contents.lookups.ids(new LookupKey(Kind.SCHEMA_NAME, databaseId, schemaName))) {
      for (long id : contents.lookups.ids(new LookupKey(Kind.ROUTINE_NAME, schemaId, name))) {
        recorded(contents.relations.get(id)).ifPresent(it -> found.add((RoutineDescriptor) it));
      }
    }
    if (asked != null) {
      asked.note(new Question.RoutinesNamed(databaseId, schemaName, name), Optional.of(found));
    }
    return found;
  }

  public Optional<Relation> relation(long databaseId, String schemaName, String name) {
    Optional<Relation> found =
        named(contents.schemas, Kind.SCHEMA_NAME, databaseId, schemaName)
            .flatMap(schema -> named(contents.relations, Kind.RELATION_NAME, schema.id(), name));
    return asked == null
        ? found
        : asked.note(new Question.RelationNamed(databaseId, schemaName, name), found);
  }

  /// The first relation of this name along the search path. System schemas are not looked into.
  public Optional<Relation> relation(long databaseId, List<String> searchPath, String name) {
    for (String schemaName : searchPath) {
      Optional<Relation> found = relation(databaseId, schemaName, name);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /// As [#relation(long, String, String)], tables and views only.
  public Optional<TableDescriptor> table(long databaseId, String schemaName, String name) {
    return asTable(relation(databaseId, schemaName, name));
  }

  /// As [#relation(long, List, String)], tables and views only.
  public Optional<TableDescriptor> table(long databaseId, List<String> searchPath, String name) {
    return asTable(relation(databaseId, searchPath, name));
  }

  /// The table of this schema that has an index of this name.
  public Optional<TableDescriptor> tableOfIndex(long schemaId, String indexName) {
    dependOnWholeCatalog();
    return asTable(named(contents.relations, Kind.INDEX_NAME, schemaId, indexName));
  }

  /// The table that has the foreign key, or the deferrable key, of this oid.
  public Optional<TableDescriptor> tableOfForeignKey(long oid) {
    for (Relation owner : ownersOfPart(oid)) {
      if (owner instanceof TableDescriptor table
          && (Each.any(table.foreignKeys(), it -> it.oid() == oid)
              || Each.any(table.allIndexes(), it -> it.isDeferrableKey() && it.oid() == oid))) {
        return Optional.of(table);
      }
    }
    return Optional.empty();
  }

  /// The relation of this schema that has the name, or an index of that name. DDL that asks relies
  /// on the name alone, not on the relation's definition.
  public Optional<Relation> holderOfName(long schemaId, String name) {
    dependOnWholeCatalog();
    if (reads != null) {
      reads.addNameInSchema(schemaId, name);
    }
    List<Long> ids = contents.lookups.ids(new LookupKey(Kind.RELATION_NAME, schemaId, name));
    if (ids.isEmpty()) {
      ids = contents.lookups.ids(new LookupKey(Kind.INDEX_NAME, schemaId, name));
    }
    return ids.stream().findFirst().map(contents.relations::get);
  }

  private static Optional<TableDescriptor> asTable(Optional<Relation> found) {
    return found.filter(TableDescriptor.class::isInstance).map(TableDescriptor.class::cast);
  }

  private <T extends Descriptor> Optional<T> named(
      PersistentMap<Long, T> objects, Kind kind, long scope, String name) {
    LookupKey key = new LookupKey(kind, scope, name);
    if (reads != null) {
      reads.addName(key);
    }
    List<Long> ids = contents.lookups.ids(key);
    return ids.isEmpty() ? Optional.empty() : recorded(objects.get(ids.getLast()));
  }

  private <T extends Descriptor> Optional<T> recorded(@Nullable T found) {
    if (reads != null && found != null) {
      reads.addObject(found.id());
    }
    return Optional.ofNullable(found);
  }

  private void dependOnWholeCatalog() {
    if (asked != null) {
      asked.dependOnWholeCatalog();
    }
  }

  // ---- differences

  /// The objects that differ: databases, schemas, relations, roles, each in order of id, then the
  /// cluster.
  public List<DescriptorChange> changesSince(CatalogSnapshot before) {
    List<DescriptorChange> changes = new ArrayList<>();
    diff(before.contents.databases, contents.databases, changes);
    diff(before.contents.schemas, contents.schemas, changes);
    diff(before.contents.relations, contents.relations, changes);
    diff(before.contents.roles, contents.roles, changes);
    diff(before.contents.cluster, contents.cluster, changes);
    return changes;
  }

  private static <T extends Descriptor> void diff(
      PersistentMap<Long, T> before, PersistentMap<Long, T> after, List<DescriptorChange> changes) {
    BiConsumer<@Nullable T, @Nullable T> add =
        (old, now) -> changes.add(new DescriptorChange(old, now));
    before.diff(after, add);
  }

  /// The tables and views that are new here or differ.
  public List<TableDescriptor> tablesChangedSince(CatalogSnapshot before) {
    List<TableDescriptor> tables = new ArrayList<>();
    for (DescriptorChange change : changesSince(before)) {
      if (change.after() instanceof TableDescriptor table) {
        tables.add(table);
      }
    }
    return tables;
  }

  // ---- changes

  /// The result records no reads or dependencies.
  public CatalogSnapshot withVersion(long newVersion) {
    return new CatalogSnapshot(newVersion, contents, null, null);
  }

  public CatalogSnapshot with(DatabaseDescriptor database) {
    return changed(database, true);
  }

  public CatalogSnapshot with(ClusterDescriptor cluster) {
    return changed(cluster, true);
  }

  /// Returns the catalog of a cluster that presents itself as this version of PostgreSQL.
  public CatalogSnapshot at(PostgresVersion wanted) {
    return wanted == postgresVersion() ? this : with(cluster().withPostgresVersion(wanted));
  }

  public CatalogSnapshot with(SchemaDescriptor schema) {
    return changed(schema, true);
  }

  public CatalogSnapshot with(Relation relation) {
    return changed(relation, true);
  }

  public CatalogSnapshot with(RoleDescriptor role) {
    return changed(role, true);
  }

  public CatalogSnapshot with(Descriptor descriptor) {
    return changed(descriptor, true);
  }

  /// Stores the predefined roles of PostgreSQL 15, and those newer ones whose ids are given.
  public CatalogSnapshot withPredefinedRoles(Set<Long> used) {
    CatalogSnapshot catalog = this;
    for (RoleDescriptor role : unstoredRoles().toList()) {
      if (!PredefinedRole.isNewer(role.id()) || used.contains(role.id())) {
        catalog = catalog.with(role);
      }
    }
    return catalog;
  }

  /// Applies the change, regardless of the object's state in this snapshot.
  public CatalogSnapshot with(DescriptorChange change) {
    return changed(change.descriptor(), change.after() != null);
  }

  /// Removes the database and everything in it.
  public CatalogSnapshot withoutDatabase(long id) {
    CatalogSnapshot rest = changed(contents.databases.get(id), false);
    for (long schema : contents.lookups.ids(Kind.SCHEMA_NAME, id)) {
      rest = rest.withoutSchema(schema);
    }
    for (Relation relation : contents.relations.values()) {
      if (relation.databaseId() == id) {
        rest = rest.changed(relation, false);
      }
    }
    return rest;
  }

  public CatalogSnapshot withoutCluster() {
    return changed(ClusterDescriptor.UNSET, false);
  }

  public CatalogSnapshot withoutSchema(long id) {
    return changed(contents.schemas.get(id), false);
  }

  public CatalogSnapshot withoutRelation(long id) {
    return changed(contents.relations.get(id), false);
  }

  public CatalogSnapshot withoutRole(long id) {
    return changed(contents.roles.get(id), false);
  }

  private CatalogSnapshot changed(@Nullable Descriptor object, boolean keep) {
    return new CatalogSnapshot(
        version, object == null ? contents : contents.changed(object, keep), null, reads);
  }
}
