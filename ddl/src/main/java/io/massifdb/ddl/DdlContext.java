package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.query.RelationLookup;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.RoleKeyword;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The environment of a DDL statement: the catalog, the user, the search path and the source of new
/// ids.
///
/// @param searchPath the path of a [SearchOrder]; it also holds `pg_temp` itself if new objects go
///   there
public record DdlContext(
    CatalogSnapshot catalog,
    long databaseId,
    String user,
    String sessionUser,
    List<String> searchPath,
    LongSupplier newId,
    ValueReader values,
    Supplier<String> temporaryName,
    boolean temporary,
    boolean trusted) {
  /// The session's services for evaluating and binding expressions.
  public interface ValueReader {
    /// Evaluates an expression without columns, and returns its value as text, or null for NULL.
    @Nullable String text(String sql, SqlType type);

    /// The type of an expression over a row of the table. The statement may be creating the table,
    /// and its schema.
    SqlType type(String sql, TableDescriptor table, SchemaDescriptor schema);

    /// Binds a domain's condition, in which VALUE becomes column 0.
    Expression condition(String sql, SqlType type);

    /// Binds and prints definitions as the session would under this catalog.
    Deparser deparser(CatalogSnapshot catalog);

    /// Whether the cluster may store the feature.
    boolean isActive(FormatFeature feature);

    /// The setting `default_tenant_group`, which is empty for none.
    String defaultTenantGroup();

    /// Where the sequence stands for this transaction. From now on, that no longer follows from its
    /// start value.
    default SequencePosition pin(SequenceDescriptor sequence) {
      return new SequencePosition(sequence.start(), false);
    }

    /// The words of the setting `createrole_self_grant`, in lower case.
    default List<String> selfGrant() {
      return List.of();
    }
  }

  public DdlContext with(CatalogSnapshot changed) {
    return new DdlContext(
        changed,
        databaseId,
        user,
        sessionUser,
        searchPath,
        newId,
        values,
        temporaryName,
        temporary,
        trusted);
  }

  /// Returns a context that creates objects in the session's temporary schema, which it adds if
  /// necessary.
  public DdlContext forTemporary() {
    return forTemporary(temporaryName.get());
  }

  /// Returns the context for creating a relation. TEMPORARY or a name in `pg_temp` makes it
  /// temporary.
  public DdlContext forCreating(SqlIdentifier name, boolean saysTemporary) {
    int parts = name.names.size();
    boolean named =
        parts > 1
            ? CatalogNames.meansTemporary(name.names.get(parts - 2))
            : searchPath.contains(CatalogNames.TEMPORARY);
    return saysTemporary || named ? forTemporary() : this;
  }

  public SearchOrder order() {
    return new SearchOrder(catalog, databaseId, searchPath);
  }

  /// Returns the first schema on the search path that is neither temporary nor a system schema.
  public Optional<String> currentSchema() {
    return searchPath.stream()
        .filter(it ->
            !SystemSchemas.isSystem(it)
                && !CatalogNames.isTemporary(it)
                && !CatalogNames.meansTemporary(it))
        .findFirst();
  }

  public Deparser deparser() {
    return values.deparser(catalog);
  }

  /// The type of an expression over a row of the table, as the transaction sees it now.
  public SqlType typeOf(String sql, TableDescriptor table) {
    return values.type(sql, table, catalog.schema(table.schemaId()).orElseThrow());
  }

  public Rights rights() {
    return Rights.of(catalog, user, trusted).in(databaseId);
  }

  public DatabaseDescriptor database() {
    return catalog
        .database(databaseId)
        .orElseThrow(() -> new AssertionError("the database of the session is gone"));
  }

  /// Requires a privilege on the database, such as CREATE for CREATE SCHEMA.
  public void requireOnDatabase(String privilege) {
    if (!rights().may(privilege, database())) {
      throw Rights.denied("database", database().name());
    }
  }

  public void requireLanguage(String language) {
    if (!rights().mayUseLanguage(language, database())) {
      throw Rights.denied("language", language);
    }
  }

  /// Requires the right to create objects in the schema. A session always has it for its own
  /// temporary schema.
  private SchemaDescriptor creatable(SchemaDescriptor schema) {
    if (isForeignTemporary(schema)) {
      requireUsable(schema);
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot create relations in temporary schemas of other sessions");
    }
    if (!CatalogNames.isTemporary(schema.name()) && !rights().may("create", schema)) {
      throw Rights.denied("schema", schema.name());
    }
    return schema;
  }

  public void requireOwner(String kind, String name, Owner owner) {
    if (!rights().owns(owner)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of " + kind + " " + name);
    }
  }

  /// Requires that the user may SET ROLE to the role, as it must to make that role an owner.
  public void requireMember(String role) {
    if (!role.equals(user())) {
      rights().requireToBecome(role(role));
    }
  }

  /// Requires MAINTAIN on a table, for work on it or on one of its indexes.
  public void requireMaintenance(String kind, String name, TableDescriptor table) {
    requireNotForeignTemporary(table);
    if (!rights().may(Privilege.MAINTAIN, table)) {
      throw Rights.denied(kind, name);
    }
  }

  public void requireMaintenance(TableDescriptor table) {
    requireMaintenance(table.kindName(), table.name(), table);
  }

  public void requireOwner(Relation relation) {
    requireNotForeignTemporary(relation);
    requireOwner(relation.kindName(), relation.name(), relation.owner());
  }

  public void requireOwner(SchemaDescriptor schema) {
    // As in PostgreSQL, only superusers may alter or drop a temporary schema.
    if (CatalogNames.isTemporary(schema.name()) && !rights().isUnrestricted()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of schema " + schema.name());
    }
    requireOwner("schema", schema.name(), rights().owner(schema));
  }

  private void requireNotForeignTemporary(Relation relation) {
    SchemaDescriptor schema = catalog.schema(relation.schemaId()).orElse(null);
    if (schema != null && isForeignTemporary(schema)) {
      requireUsable(schema);
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot access temporary tables of other sessions");
    }
  }

  public void requirePrivilege(String privilege, TableDescriptor table) {
    requireNotForeignTemporary(table);
    if (!rights().may(privilege, table)) {
      throw Rights.denied(table.kindName(), table.name());
    }
  }

  /// Returns a table, view or sequence, and throws if it does not exist.
  public Relation existing(SqlIdentifier name) {
    return findRelation(name).orElseThrow(() -> undefinedTable(name));
  }

  public RoleDescriptor role(String name) {
    return catalog
        .role(name)
        .orElseThrow(() ->
            new SqlException(SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist"));
  }

  private DdlContext forTemporary(String schemaName) {
    requireOnDatabase("temporary");
    CatalogSnapshot with = catalog;
    if (catalog.schema(databaseId, schemaName).isEmpty()) {
      with =
          catalog.with(
              new SchemaDescriptor(
                  newId.getAsLong(), databaseId, schemaName, Owner.named(user), 1));
    }
    List<String> path = new ArrayList<>(searchPath);
    if (!path.contains(schemaName)) {
      path.addFirst(schemaName);
    }
    return new DdlContext(
        with, databaseId, user, sessionUser, path, newId, values, temporaryName, true, trusted);
  }

  public static String last(SqlIdentifier name) {
    return name.names.getLast();
  }

  /// Returns the schema in which an object of this name is created.
  public SchemaDescriptor targetSchema(SqlIdentifier name) {
    List<String> parts = CatalogNames.withoutDatabase(name.names, catalog, databaseId);
    if (parts.size() == 1) {
      return creatable(
          schema(
              temporary
                  ? temporaryName.get()
                  : currentSchema()
                      .orElseThrow(() ->
                          new SqlException(
                              SqlState.INVALID_SCHEMA_NAME,
                              "no schema has been selected to create in"))));
    }
    String schemaName = parts.getFirst();
    if (CatalogNames.meansTemporary(schemaName)) {
      return forTemporary().targetSchema(name.getComponent(name.names.size() - 1));
    }
    if (temporary && !CatalogNames.isTemporary(schemaName)) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot create temporary relation in non-temporary schema");
    }
    return creatable(schema(schemaName));
  }

  public SchemaDescriptor schemaNamed(String schemaName) {
    SchemaDescriptor schema = schema(schemaName);
    requireUsable(schema);
    return schema;
  }

  /// The schema to which SET SCHEMA moves the relation.
  public SchemaDescriptor destination(Relation relation, String schemaName) {
    if (CatalogNames.isTemporary(schemaName) && !(relation instanceof TypeDescriptor)) {
      var _ = creatable(schema(schemaName));
    }
    if (CatalogNames.meansTemporary(schemaName)
        || CatalogNames.isTemporary(schemaNamed(schemaName).name())
        || CatalogNames.isTemporary(catalog.schema(relation.schemaId()).orElseThrow().name())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot move objects into or out of temporary schemas");
    }
    return schema(schemaName);
  }

  private boolean isForeignTemporary(SchemaDescriptor schema) {
    return CatalogNames.isForeignTemporary(schema.name(), searchPath);
  }

  /// Keeps roles out of other sessions' temporary schemas; a superuser may have to clean one up.
  public void requireUsable(SchemaDescriptor schema) {
    if (isForeignTemporary(schema) && !rights().isUnrestricted()) {
      throw Rights.denied("schema", schema.name());
    }
  }

  /// Returns the name of an existing role, or the user that a keyword such as CURRENT_USER stands
  /// for.
  public String roleName(SqlIdentifier role) {
    if (role instanceof RoleKeyword keyword) {
      return keyword.isSessionUser() ? sessionUser : user;
    }
    String name = last(role);
    if (catalog.role(name).isEmpty()) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist");
    }
    return name;
  }

  private SchemaDescriptor schema(String schemaName) {
    if (SystemSchemas.isSystem(schemaName)) {
      throw Rights.denied("schema", schemaName);
    }
    return catalog
        .schema(databaseId, schemaName)
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_SCHEMA_NAME, "schema \"" + schemaName + "\" does not exist"));
  }

  /// Looks up a table, view or sequence.
  public Optional<Relation> findRelation(SqlIdentifier name) {
    order().requireUsage(name.names, rights());
    Optional<Relation> found =
        order().relation(name.names).filter(it -> !(it instanceof TypeDescriptor));
    if (found.isPresent() && isSystemRelation(name)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: \"" + last(name) + "\" is a system catalog");
    }
    return found;
  }

  public boolean isSystemRelation(SqlIdentifier name) {
    return systemRelation(name) != null;
  }

  public @Nullable SystemRelation systemRelation(SqlIdentifier name) {
    return RelationLookup.find(name.names, order(), SystemTables.standard())
        .map(RelationLookup.Found::system)
        .orElse(null);
  }

  public Optional<TypeDescriptor> findType(SqlIdentifier name) {
    order().requireUsage(name.names, rights());
    return order()
        .type(name.names)
        .flatMap(
            found -> found instanceof TypeDescriptor type ? Optional.of(type) : Optional.empty());
  }

  /// Resolves a type name from the parser.
  public SqlType resolve(SqlType type) {
    return resolveForColumn(type).withoutTableNames();
  }

  /// As [#resolve], but a table's row type keeps its name.
  public SqlType resolveForColumn(SqlType type) {
    Collation written = type.statedCollation();
    if (written != null && written.isByCodePoints()) {
      new CatalogCollations(catalog, databaseId).requireUsable(written.name(), rights());
    }
    for (SqlType part : type.user() instanceof RowType row ? row.types() : List.of(type)) {
      Optional.ofNullable(part.statedCollation())
          .ifPresent(new CatalogCollations(catalog, databaseId)::requireInItsSchema);
    }
    return CatalogTypes.resolve(type, order(), ListedRelations.ALL, rights());
  }

  /// Returns a table, and throws if the name is undefined or belongs to a view or sequence.
  public TableDescriptor table(SqlIdentifier name) {
    Relation relation = findRelation(name).orElseThrow(() -> undefinedTable(name));
    if (relation instanceof TableDescriptor table && !table.isView()) {
      return table;
    }
    throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + last(name) + "\" is not a table");
  }

  public TableDescriptor referencedTable(SqlIdentifier name) {
    Relation relation = findRelation(name).orElseThrow(() -> undefinedTable(name));
    if (relation instanceof TableDescriptor table && table.kind() == TableDescriptor.Kind.TABLE) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE, "referenced relation \"" + last(name) + "\" is not a table");
  }

  public static SqlException undefinedTable(SqlIdentifier name) {
    return new SqlException(
        SqlState.UNDEFINED_TABLE,
        "relation \"" + String.join(".", name.names) + "\" does not exist");
  }

  public Optional<FoundIndex> findIndex(SqlIdentifier name) {
    order().requireUsage(name.names, rights());
    for (String schemaName : order().schemas(name.names)) {
      Optional<SchemaDescriptor> schema = catalog.schema(databaseId, schemaName);
      if (schema.isPresent()) {

        Optional<TableDescriptor> table = catalog.tableOfIndex(schema.get().id(), last(name));
        if (table.isPresent()) {
          return Optional.of(
              new FoundIndex(table.get(), table.get().index(last(name)).orElseThrow()));
        }
      }
    }
    return Optional.empty();
  }

  public record FoundIndex(TableDescriptor table, IndexDescriptor index) {}

  /// Tables, views, sequences and indexes share one name space in a schema.
  public boolean isTaken(long schemaId, String name) {
    return catalog.holderOfName(schemaId, name).isPresent();
  }

  public void requireFree(long schemaId, String name) {
    if (catalog.holderOfName(schemaId, name).orElse(null) instanceof TypeDescriptor) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "type \"" + name + "\" already exists",
          null,
          "A relation has an associated type of the same name, so you must use a name that"
              + " doesn't conflict with any existing type.");
    }
    if (isTaken(schemaId, name)) {
      throw new SqlException(SqlState.DUPLICATE_TABLE, "relation \"" + name + "\" already exists");
    }
  }

  /// Generates an unused name for an index or a sequence of the table.
  public String freeName(
      long schemaId, String table, List<String> columns, String label, List<String> alsoTaken) {
    return GeneratedNames.choose(
        table, columns, label, name -> isTaken(schemaId, name) || alsoTaken.contains(name));
  }

  /// The change that stores the next version of a table.
  public SchemaChange store(TableDescriptor changed) {
    return SchemaChange.of(catalog.with(changed.withVersion(changed.version() + 1)));
  }

  public static ColumnDescriptor column(TableDescriptor table, SqlIdentifier name) {
    return table
        .column(last(name))
        .filter(column -> column.state().isPublic() && !column.hidden())
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_COLUMN,
                "column \"%s\" of relation \"%s\" does not exist"
                    .formatted(last(name), table.name())));
  }

  public static SqlException unsupported(AlterAction action) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "this form of ALTER is not supported yet: " + action.getClass().getSimpleName());
  }

  /// Resolves the role of ALTER ... OWNER TO, which must be the present owner, the user or a role
  /// that it may become.
  public Owner newOwner(SqlIdentifier name, Owner present) {
    String owner = roleName(name);
    if (!owner.equals(present.name(catalog))) {
      requireMember(owner);
    }
    return Owner.named(owner);
  }

  public long userId() {
    return ownerId(user);
  }

  /// A trusted user without a role acts as the bootstrap superuser.
  public long ownerId(String role) {
    return catalog.role(role).map(RoleDescriptor::id).orElse(RoleDescriptor.BOOTSTRAP_ID);
  }
}
