package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.CatalogCollations;
import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.CatalogTypes;
import io.massifdb.catalog.SearchOrder;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.deparse.Style;
import io.massifdb.sqlfrontend.system.RelationView.Attribute;
import io.massifdb.sqlfrontend.system.RelationView.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The database of a [SystemContext] as PostgreSQL's catalog would describe it: schemas, relations
/// and owners by oid, system tables among them. What the catalog cannot look up is gathered when
/// first asked for, and then kept; confined to one statement.
public final class DatabaseView {
  public static final long BOOTSTRAP_ROLE = 10;
  static final Owner SYSTEM_OWNER = Owner.named("postgres");

  /// A schema, from a descriptor or part of the program.
  public record SchemaView(long oid, String name, Owner owner) {}

  private static final List<SchemaView> SYSTEM_SCHEMAS =
      List.of(
          new SchemaView(SystemSchemas.PG_CATALOG_OID, SystemSchemas.PG_CATALOG, SYSTEM_OWNER),
          new SchemaView(
              SystemSchemas.INFORMATION_SCHEMA_OID, SystemSchemas.INFORMATION_SCHEMA, SYSTEM_OWNER),
          new SchemaView(
              SystemSchemas.MASSIF_INTERNAL_OID, SystemSchemas.MASSIF_INTERNAL, SYSTEM_OWNER));

  private static final Map<Long, RelationView> SYSTEM_RELATIONS = systemRelations();

  private final SystemContext context;
  private final Map<Long, RelationView> byOid = new LinkedHashMap<>();
  private final Map<Long, ConstraintView> constraints = new HashMap<>();
  private final Map<Long, TableDescriptor> byTrigger = new HashMap<>();

  public DatabaseView(SystemContext context) {
    this.context = context;
  }

  public SystemContext context() {
    return context;
  }

  public CatalogSnapshot catalog() {
    return context.catalog();
  }

  public SystemState state() {
    return context.state();
  }

  /// Prints definitions for the session.
  public Deparser deparser() {
    return new Deparser(
        BindContext.of(catalog(), context.databaseId(), context.searchPath()), state().values());
  }

  /// As PostgreSQL shows it; null for null.
  public @Nullable String text(@Nullable Definition definition) {
    return definition == null ? null : deparser().shown(definition, Style.PLAIN);
  }

  public CatalogCollations collations() {
    return new CatalogCollations(catalog(), context.databaseId());
  }

  public String name() {
    return descriptor().map(DatabaseDescriptor::name).orElse("");
  }

  public Optional<DatabaseDescriptor> descriptor() {
    return catalog().database(context.databaseId());
  }

  public List<SchemaView> schemas() {
    List<SchemaView> schemas = new ArrayList<>(SYSTEM_SCHEMAS);
    for (SchemaDescriptor schema : catalog().schemas(context.databaseId())) {
      schemas.add(new SchemaView(schema.id(), schema.name(), schema.owner()));
    }
    return schemas;
  }

  public Optional<SchemaView> schema(String name) {
    return schemas().stream().filter(schema -> schema.name().equals(name)).findFirst();
  }

  public String schemaName(long oid) {
    return SYSTEM_SCHEMAS.stream()
        .filter(schema -> schema.oid() == oid)
        .map(SchemaView::name)
        .findFirst()
        .or(() ->
            catalog()
                .schema(oid)
                .filter(it -> it.databaseId() == context.databaseId())
                .map(SchemaDescriptor::name))
        .orElse("");
  }

  /// The oid of a role, the bootstrap one's where there is no role of this name.
  public long roleOid(Owner owner) {
    return owner.role(catalog()).map(RoleDescriptor::id).orElse(BOOTSTRAP_ROLE);
  }

  public String roleName(Owner owner) {
    return owner.name(catalog());
  }

  public List<TableDescriptor> tables() {
    return catalog().tables(context.databaseId());
  }

  public List<SequenceDescriptor> sequences() {
    return catalog().sequences(context.databaseId());
  }

  /// Whether the sequence belongs to an identity column, not to a serial one.
  public boolean isIdentity(SequenceDescriptor sequence) {
    return table(sequence.ownerTableId())
        .flatMap(table -> table.findColumn(sequence.ownerColumnId()))
        .filter(column -> column.filling().isIdentity())
        .isPresent();
  }

  public List<TypeDescriptor> types() {
    return catalog().types(context.databaseId());
  }

  /// Everything of users that `pg_type` lists: their types and the row types of their tables.
  public List<TypeDescriptor> typesAndRowTypes() {
    List<TypeDescriptor> all = new ArrayList<>(types());
    tables().forEach(table -> all.add(rowType(table)));
    return all;
  }

  /// The one of [#typesAndRowTypes] that has this oid, or whose array has.
  public Optional<TypeDescriptor> type(long oid) {
    return types().stream()
        .filter(type -> type.id() == oid || type.arrayOid() == oid)
        .findFirst()
        .or(() -> table(RowType.tableOf((int) oid)).map(DatabaseView::rowType));
  }

  private static TypeDescriptor rowType(TableDescriptor table) {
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

  public List<TableIndex> indexes() {
    return tables().stream().flatMap(table -> indexes(table).stream()).toList();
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
    return catalog().table(oid).filter(table -> table.databaseId() == context.databaseId());
  }

  /// Everything that `pg_class` lists.
  public Collection<RelationView> relations() {
    if (byOid.isEmpty()) {
      byOid.putAll(SYSTEM_RELATIONS);
      for (TableDescriptor table : tables()) {
        gather(view(table));
        indexes(table).forEach(index -> gather(view(index)));
      }
      sequences().forEach(sequence -> gather(view(sequence)));
      types().forEach(type -> view(type).ifPresent(this::gather));
    }
    return byOid.values();
  }

  private void gather(RelationView relation) {
    byOid.put(relation.oid(), relation);
  }

  /// Empty for what `pg_class` does not list.
  private Optional<RelationView> listed(Relation relation) {
    return switch (relation) {
      case TableDescriptor table -> Optional.of(view(table));
      case SequenceDescriptor sequence -> Optional.of(view(sequence));
      case TypeDescriptor type -> view(type);
      case RoutineDescriptor _ -> Optional.empty();
    };
  }

  private Optional<RelationView> view(TypeDescriptor type) {
    RowType row = type.type().row();
    if (row == null || type.isDomain()) {
      return Optional.empty();
    }
    List<Attribute> fields = new ArrayList<>();
    row.fields()
        .forEach(field ->
            fields.add(new Attribute(fields.size() + 1, field.name(), field.type(), false)));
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

  /// The tables and views, system ones included.
  public List<RelationView> tablesAndViews() {
    return relations().stream().filter(RelationView::hasColumnsOfItsOwn).toList();
  }

  public Optional<RelationView> relation(long oid) {
    Relation stored = byOid.isEmpty() ? catalog().relation(oid).orElse(null) : null;
    if (stored != null && stored.databaseId() == context.databaseId()) {
      return listed(stored);
    }
    if (!SYSTEM_RELATIONS.containsKey(oid)) {
      relations();
    }
    return Optional.ofNullable(byOid.getOrDefault(oid, SYSTEM_RELATIONS.get(oid)));
  }

  public Optional<ConstraintView> constraint(long oid) {
    if (constraints.isEmpty()) {
      for (TableDescriptor table : tables()) {
        ConstraintView.of(table).forEach(it -> constraints.putIfAbsent(it.oid(), it));
      }
    }
    return Optional.ofNullable(constraints.get(oid));
  }

  public Optional<TableDescriptor> tableOfTrigger(long oid) {
    if (byTrigger.isEmpty()) {
      for (TableDescriptor table : tables()) {
        table.triggers().list().forEach(it -> byTrigger.put(it.oid(), table));
      }
    }
    return Optional.ofNullable(byTrigger.get(oid));
  }

  public Optional<RelationView> relation(String schema, String name) {
    return SystemTables.standard()
        .find(schema, name)
        .map(it -> SYSTEM_RELATIONS.get((long) it.oid()))
        .or(() -> catalog().relation(context.databaseId(), schema, name).flatMap(this::listed))
        .or(() -> catalog().schema(context.databaseId(), schema).flatMap(it -> index(it, name)));
  }

  private Optional<RelationView> index(SchemaDescriptor schema, String name) {
    return catalog().tableOfIndex(schema.id(), name).stream()
        .flatMap(table -> indexes(table).stream())
        .filter(it -> it.index().name().equals(name))
        .findFirst()
        .map(this::view);
  }

  /// The relation that this name means without a schema, by the search path.
  public Optional<RelationView> visible(String name) {
    return SearchOrder.first(
        SystemTables.standard().schemas(List.of(name), order()), schema -> relation(schema, name));
  }

  public SearchOrder order() {
    return new SearchOrder(catalog(), context.databaseId(), context.searchPath());
  }

  /// The user's type that this name means without a schema.
  public Optional<TypeDescriptor> visibleType(String name) {
    return CatalogTypes.defined(List.of(name), order()).flatMap(found -> type(found.id()));
  }

  /// The search path with pg_catalog, which comes first unless the path names it.
  public List<String> searchPath() {
    return CatalogNames.withImplicit(context.searchPath());
  }

  private static Map<Long, RelationView> systemRelations() {
    Map<Long, RelationView> all = new LinkedHashMap<>();
    SystemTables.standard()
        .all()
        .forEach(table -> all.put((long) table.oid(), systemRelation(table)));
    return all;
  }

  private static RelationView systemRelation(SystemTable table) {
    List<Attribute> attributes = new ArrayList<>();
    for (SystemColumn column : table.columns()) {
      attributes.add(
          new Attribute(attributes.size() + 1, column.name(), column.type(), !column.nullable()));
    }
    long schemaId =
        SYSTEM_SCHEMAS.stream()
            .filter(schema -> schema.name().equals(table.schema()))
            .findFirst()
            .orElseThrow(() -> new AssertionError("unknown schema " + table.schema()))
            .oid();
    return new RelationView(
        table.oid(),
        schemaId,
        table.schema(),
        table.name(),
        table.isView() ? Kind.VIEW : Kind.TABLE,
        SYSTEM_OWNER,
        attributes,
        null,
        null);
  }

  private RelationView view(TableDescriptor table) {
    List<Attribute> attributes = new ArrayList<>();
    for (ColumnDescriptor column : table.visibleColumns()) {
      attributes.add(
          new Attribute(
              table.columnNumber(column.id()),
              column.name(),
              column.type(),
              !column.nullable(),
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
    found.index().columns().stream().map(IndexColumn::columnId).forEach(columnIds::add);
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
}
