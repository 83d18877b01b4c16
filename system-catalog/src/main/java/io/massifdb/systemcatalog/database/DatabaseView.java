package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.partition.InheritedIdentities;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.deparse.Style;
import io.massifdb.systemcatalog.database.RelationView.Attribute;
import io.massifdb.systemcatalog.database.RelationView.Kind;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The database of a [SystemContext] as PostgreSQL's catalog would describe it: schemas, relations
/// and owners by oid, system tables among them. Only the methods that return all objects of a kind
/// take time that grows with the schema. Immutable.
public final class DatabaseView {
  public static final long BOOTSTRAP_ROLE = 10;

  /// Stands for a text of the past that the session may not see.
  public static final String HIDDEN = "***";

  static final Owner SYSTEM_OWNER = Owner.ofRole(BOOTSTRAP_ROLE);

  /// A user-defined or system schema.
  public record SchemaView(long oid, String name, Owner owner) {}

  static final List<SchemaView> SYSTEM_SCHEMAS =
      List.of(
          new SchemaView(SystemSchemas.PG_CATALOG_OID, SystemSchemas.PG_CATALOG, SYSTEM_OWNER),
          new SchemaView(
              SystemSchemas.INFORMATION_SCHEMA_OID, SystemSchemas.INFORMATION_SCHEMA, SYSTEM_OWNER),
          new SchemaView(
              SystemSchemas.MASSIF_INTERNAL_OID, SystemSchemas.MASSIF_INTERNAL, SYSTEM_OWNER));

  private final CatalogSnapshot catalog;
  private final long id;
  private final @Nullable SystemContext context;

  public DatabaseView(SystemContext context) {
    this.catalog = context.catalog();
    this.id = context.databaseId();
    this.context = context;
  }

  /// Creates a view without a session, for results that all sessions share.
  public DatabaseView(CatalogSnapshot catalog, long id) {
    this.catalog = catalog;
    this.id = id;
    this.context = null;
  }

  public long id() {
    return id;
  }

  public SystemContext context() {
    if (context == null) {
      throw new AssertionError("what all sessions share must not depend on one of them");
    }
    return context;
  }

  public CatalogSnapshot catalog() {
    return catalog;
  }

  public PostgresVersion postgresVersion() {
    return catalog.postgresVersion();
  }

  public SystemState state() {
    return context().state();
  }

  private DatabaseCache cache() {
    return DatabaseCache.of(catalog, id);
  }

  /// The extensions that tables and views depend on. The first call for a snapshot visits them all.
  public Set<Extension> extensionsInUse() {
    return cache().extensionsInUse();
  }

  /// Where the columns of a view or a materialized view come from.
  public ViewSources sources(TableDescriptor view) {
    return cache().sources(view);
  }

  /// Whether the schema holds the temporary tables of another session.
  public boolean isOtherTemporary(String schema) {
    return CatalogNames.isForeignTemporary(schema, context().searchPath());
  }

  /// Returns a text that the object stores, or [#HIDDEN] if the session may not see it.
  public String shown(Descriptor object, String text) {
    return context().rights().maySeeText(object, text) ? text : HIDDEN;
  }

  /// Prints the definition for the session, or returns [#HIDDEN] if that may not see it.
  public String printed(Definition definition, BiFunction<Deparser, Definition, String> printer) {
    return context().rights().maySeeText(definition.owner(), definition.text())
        ? printer.apply(deparser(), definition)
        : HIDDEN;
  }

  /// Prints a definition that no descriptor stores. The caller decides who may see it.
  public String derivedText(Definition definition) {
    return deparser().shown(definition, Style.PLAIN);
  }

  private Deparser deparser() {
    return new Deparser(
        BindContext.of(catalog(), id, context().searchPath(), ListedRelations.ALL),
        state().values());
  }

  /// Prints the definition as PostgreSQL does; returns null for null.
  public @Nullable String text(@Nullable Definition definition) {
    return definition == null
        ? null
        : printed(definition, (deparser, it) -> deparser.shown(it, Style.PLAIN));
  }

  public CatalogCollations collations() {
    return new CatalogCollations(catalog(), id);
  }

  public String name() {
    return descriptor().map(DatabaseDescriptor::name).orElse("");
  }

  public Optional<DatabaseDescriptor> descriptor() {
    return catalog().database(id);
  }

  public List<SchemaView> schemas() {
    List<SchemaView> schemas = new ArrayList<>(SYSTEM_SCHEMAS);
    for (SchemaDescriptor schema : catalog().schemas(id)) {
      schemas.add(view(schema));
    }
    return schemas;
  }

  public Optional<SchemaView> schema(String name) {
    for (SchemaView schema : SYSTEM_SCHEMAS) {
      if (schema.name().equals(name)) {
        return Optional.of(schema);
      }
    }
    return catalog.schema(id, name).map(DatabaseView::view);
  }

  public Optional<SchemaView> schema(long oid) {
    for (SchemaView schema : SYSTEM_SCHEMAS) {
      if (schema.oid() == oid) {
        return Optional.of(schema);
      }
    }
    return catalog.schema(oid).filter(it -> it.databaseId() == id).map(DatabaseView::view);
  }

  private static SchemaView view(SchemaDescriptor schema) {
    return new SchemaView(schema.id(), schema.name(), schema.owner());
  }

  public String schemaName(long oid) {
    return schema(oid).map(SchemaView::name).orElse("");
  }

  /// Returns the user objects that have this oid or may own a part with it: an index, constraint,
  /// default, rule, trigger, policy or array type.
  public List<Relation> owners(long oid) {
    List<Relation> owners = new ArrayList<>(catalog.ownersOfPart(oid));
    catalog.relation(oid).ifPresent(owners::add);
    long table = RowType.tableOf((int) oid);
    if (table != oid) {
      catalog.table(table).ifPresent(owners::add);
    }
    SyntheticOids.owners(oid, catalog.highestRelationId())
        .forEach(owner -> catalog.relation(owner).ifPresent(owners::add));
    owners.removeIf(it -> it.databaseId() != id);
    return owners;
  }

  /// The tables and views among the [#owners].
  public Stream<TableDescriptor> owningTables(long oid) {
    return owners(oid).stream()
        .filter(TableDescriptor.class::isInstance)
        .map(TableDescriptor.class::cast);
  }

  /// Returns the role's oid, or the bootstrap role's if the role does not exist.
  public long roleOid(Owner owner) {
    return owner.role(catalog()).map(RoleDescriptor::id).orElse(BOOTSTRAP_ROLE);
  }

  public String roleName(Owner owner) {
    return owner.name(catalog());
  }

  public List<TableDescriptor> tables() {
    return catalog().tables(id);
  }

  public List<SequenceDescriptor> sequences() {
    return catalog().sequences(id);
  }

  /// Whether the sequence belongs to an identity column, not to a serial one.
  public boolean isIdentity(SequenceDescriptor sequence) {
    return table(sequence.ownerTableId())
        .flatMap(table -> table.findColumn(sequence.ownerColumnId()))
        .filter(column -> column.filling().isIdentity())
        .isPresent();
  }

  public List<TypeDescriptor> types() {
    return catalog().types(id);
  }

  /// Finds the user-defined type or table row type by its own oid or its array type's.
  public Optional<TypeDescriptor> type(long oid) {
    return CatalogTypes.descriptor(oid, catalog, id)
        .or(() -> table(RowType.tableOf((int) oid)).map(DatabaseView::rowType));
  }

  public static TypeDescriptor rowType(TableDescriptor table) {
    RowType row = CatalogTypes.rowType(table);
    return new TypeDescriptor(
        table.id(),
        table.databaseId(),
        table.schemaId(),
        table.name(),
        SqlType.row(row),
        table.version(),
        table.owner());
  }

  public static List<TableIndex> indexes(TableDescriptor table) {
    List<TableIndex> indexes = new ArrayList<>();
    for (IndexDescriptor index : table.allIndexes()) {
      if (index.id() != table.primary().id() || !table.hasImplicitKey()) {
        indexes.add(new TableIndex(table, index));
      }
    }
    return indexes;
  }

  public Optional<TableIndex> index(long oid) {
    RelationView relation = relation(oid).orElse(null);
    IndexDescriptor index = relation == null ? null : relation.index();
    return relation != null
            && index != null
            && relation.descriptor() instanceof TableDescriptor table
        ? Optional.of(new TableIndex(table, index))
        : Optional.empty();
  }

  public Optional<TableDescriptor> table(long oid) {
    return catalog().table(oid).filter(table -> table.databaseId() == id);
  }

  /// Everything that `pg_class` lists.
  public List<RelationView> relations() {
    List<RelationView> all = new ArrayList<>(SystemRelationViews.all(postgresVersion()));
    Stream.of(tables(), sequences(), types())
        .<Relation>flatMap(List::stream)
        .forEach(it -> addWithIndexes(it, all));
    return all;
  }

  /// The relation of this id, and the indexes of a table. An index has no id of its own.
  public List<RelationView> relationsOf(long objectId) {
    List<RelationView> found = new ArrayList<>();
    Optional.ofNullable(SystemRelationViews.of(objectId, postgresVersion())).ifPresent(found::add);
    catalog
        .relation(objectId)
        .filter(it -> it.databaseId() == id)
        .ifPresent(it -> addWithIndexes(it, found));
    return found;
  }

  private void addWithIndexes(Relation relation, List<RelationView> found) {
    listed(relation).ifPresent(found::add);
    if (relation instanceof TableDescriptor table) {
      indexes(table).forEach(index -> found.add(listed(index)));
    }
  }

  /// Returns the relation's `pg_class` entry, if it has one.
  private Optional<RelationView> listed(Relation relation) {
    return switch (relation) {
      case TableDescriptor table -> Optional.of(cache().relation(table.id(), () -> view(table)));
      case SequenceDescriptor sequence -> Optional.of(view(sequence));
      case TypeDescriptor type -> view(type);
      case RoutineDescriptor _ -> Optional.empty();
    };
  }

  private RelationView listed(TableIndex index) {
    return cache().relation(index.index().oid(), () -> view(index));
  }

  private Optional<RelationView> view(TypeDescriptor type) {
    RowType row = type.type().row();
    if (row == null || type.isDomain()) {
      return Optional.empty();
    }
    List<Attribute> fields = new ArrayList<>();
    row.fields()
        .forEach(field ->
            fields.add(
                new Attribute(type.fieldNumber(fields.size()), field.name(), field.type(), false)));
    return Optional.of(
        new RelationView(
            type.id(),
            type.schemaId(),
            schemaName(type.schemaId()),
            type.name(),
            Kind.COMPOSITE_TYPE,
            type.owner(),
            fields,
            type,
            null));
  }

  public Optional<RelationView> relation(long oid) {
    Relation stored = catalog.relation(oid).orElse(null);
    if (stored != null && stored.databaseId() == id) {
      return listed(stored);
    }
    return owningTables(oid)
        .flatMap(table -> indexes(table).stream())
        .filter(it -> it.index().oid() == oid)
        .findFirst()
        .map(this::listed)
        .or(() -> Optional.ofNullable(SystemRelationViews.of(oid, postgresVersion())));
  }

  public Optional<ConstraintView> constraint(long oid) {
    return owningTables(oid)
        .flatMap(table -> ConstraintView.withInherited(table, catalog).stream())
        .filter(it -> it.oid() == oid)
        .findFirst();
  }

  public Optional<TableDescriptor> tableOfTrigger(long oid) {
    return owningTables(oid)
        .filter(table -> Each.any(table.triggers().list(), it -> it.oid() == oid))
        .findFirst();
  }

  public Optional<RelationView> relation(String schema, String name) {
    return ListedRelations.ALL
        .merged(schema, name)
        .map(it -> SystemRelationViews.of(it.oid(), postgresVersion()))
        .or(() -> catalog().relation(id, schema, name).flatMap(this::listed))
        .or(() -> catalog().schema(id, schema).flatMap(it -> index(it, name)));
  }

  private Optional<RelationView> index(SchemaDescriptor schema, String name) {
    return catalog().tableOfIndex(schema.id(), name).stream()
        .flatMap(table -> indexes(table).stream())
        .filter(it -> it.index().name().equals(name))
        .findFirst()
        .map(this::listed);
  }

  /// Resolves an unqualified relation name along the search path.
  public Optional<RelationView> visible(String name) {
    return SearchOrder.first(
        ListedRelations.ALL.schemas(List.of(name), order()), schema -> relation(schema, name));
  }

  public SearchOrder order() {
    return new SearchOrder(catalog(), id, context().searchPath());
  }

  /// Resolves an unqualified name to a user-defined type.
  public Optional<TypeDescriptor> visibleType(String name) {
    return CatalogTypes.defined(List.of(name), order()).flatMap(found -> type(found.id()));
  }

  /// Whether a user's type comes before the built-in type of this name.
  public boolean hidesType(String name) {
    return CatalogTypes.isHidden(name, order());
  }

  /// The search path with pg_catalog, which comes first unless the path names it.
  public List<String> searchPath() {
    return CatalogNames.withImplicit(context().searchPath());
  }

  private RelationView view(TableDescriptor table) {
    List<Attribute> attributes = new ArrayList<>();
    Map<Integer, Integer> numbers = new HashMap<>();
    table.numberedColumns().forEach(it -> numbers.put(it.id(), numbers.size() + 1));
    for (ColumnDescriptor column : InheritedIdentities.of(catalog, table).visibleColumns()) {
      attributes.add(
          new Attribute(
              numbers.getOrDefault(column.id(), 0),
              column.name(),
              column.type(),
              postgresVersion().listsLaterConstraints() ? column.rejectsNull() : !column.nullable(),
              column.defaultSql() == null || column.filling().isIdentity()
                  ? null
                  : Definition.of(table, column.id()),
              column.ownedSequenceId(),
              column.filling()));
    }
    return new RelationView(
        table.id(),
        table.schemaId(),
        schemaName(table.schemaId()),
        table.name(),
        switch (table.kind()) {
          case TABLE -> Kind.TABLE;
          case VIEW -> Kind.VIEW;
          case MATERIALIZED_VIEW -> Kind.MATERIALIZED_VIEW;
        },
        table.owner(),
        attributes,
        table,
        null);
  }

  private RelationView view(TableIndex found) {
    TableDescriptor table = found.table();
    List<Attribute> attributes = new ArrayList<>();
    List<Integer> columnIds = new ArrayList<>();
    HashSharding.columns(table, found.index()).forEach(it -> columnIds.add(it.columnId()));
    columnIds.addAll(found.index().storedColumnIds());
    for (int columnId : columnIds) {
      ColumnDescriptor column = table.column(columnId);
      attributes.add(
          new Attribute(
              attributes.size() + 1, indexColumnName(column, attributes), column.type(), false));
    }
    return new RelationView(
        found.index().oid(),
        table.schemaId(),
        schemaName(table.schemaId()),
        found.index().name(),
        Kind.INDEX,
        table.owner(),
        attributes,
        table,
        found.index());
  }

  /// PostgreSQL calls the columns of expressions `expr`, `expr1` ...
  private static String indexColumnName(ColumnDescriptor column, List<Attribute> before) {
    if (!column.hidden()) {
      return column.name();
    }
    long expressions = before.stream().filter(it -> it.name().startsWith("expr")).count();
    return expressions == 0 ? "expr" : "expr" + expressions;
  }

  private RelationView view(SequenceDescriptor sequence) {
    return new RelationView(
        sequence.id(),
        sequence.schemaId(),
        schemaName(sequence.schemaId()),
        sequence.name(),
        Kind.SEQUENCE,
        sequence.owner(),
        List.of(
            new Attribute(1, "last_value", SqlType.INT8, true),
            new Attribute(2, "log_cnt", SqlType.INT8, true),
            new Attribute(3, "is_called", SqlType.BOOLEAN, true)),
        sequence,
        null);
  }

  /// Includes operators. Parameter and result types are resolved in the current catalog.
  public List<RoutineDescriptor> routines() {
    return catalog.schemas(id).stream()
        .flatMap(schema -> catalog.routinesIn(schema.id()).stream())
        .map(it -> CatalogRoutines.current(it, catalog))
        .toList();
  }
}
