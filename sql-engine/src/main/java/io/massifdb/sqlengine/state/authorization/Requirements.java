package io.massifdb.sqlengine.state.authorization;

import static io.massifdb.sqlengine.state.authorization.Authorizer.refusal;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.ddl.type.CollationDefinitions;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;

/// The checks that [Authorizer] applies to roles other than superusers, following PostgreSQL. They
/// cover the objects that a statement names as its target. A name that resolves to nothing passes,
/// so that the statement can report it or honor IF EXISTS.
public final class Requirements {
  private final DdlContext context;
  private final CatalogSnapshot catalog;
  private final Rights rights;

  Requirements(DdlContext context) {
    this.context = context;
    this.catalog = context.catalog();
    this.rights = context.rights();
  }

  private static String last(SqlIdentifier name) {
    return name.names.getLast();
  }

  public RoleRequirements roles() {
    return new RoleRequirements(context);
  }

  public PublicationRequirements publications() {
    return new PublicationRequirements(context);
  }

  public void superuser(String action) {
    if (!rights.isUnrestricted()) {
      throw refusal("must be superuser to " + action);
    }
  }

  public void updateCatalog(SqlIdentifier table) {
    if (!rights.isUnrestricted()) {
      throw Rights.denied("table", table.names.getLast());
    }
  }

  // ---- rows

  public void lock(Utility.LockTable lock) {
    for (SqlIdentifier name : lock.tables()) {
      if (context.findRelation(name).orElse(null) instanceof TableDescriptor table) {
        Authorizer.checkLock(rights, lock, table);
      }
    }
  }

  public void truncate(Ddl.Truncate truncate) {
    // Truncation checks the TRUNCATE privilege while it follows CASCADE.
    for (TableDescriptor table : Truncation.tables(truncate, context)) {
      if (truncate.restartIdentity()) {
        catalog.ownedSequences(table.id()).forEach(context::requireOwner);
      }
    }
  }

  // ---- CREATE

  public void create(SqlIdentifier name, boolean temporary) {
    if (temporary) {
      context.requireOnDatabase("temporary");
    } else {
      var _ = context.targetSchema(name);
    }
  }

  public void createIndex(SqlIdentifier table) {
    ownRelation(table);
    context.findRelation(table).ifPresent(found -> createIn(schemaOf(found), rights));
  }

  public void useLanguage(String language) {
    context.requireLanguage(language);
  }

  public void createInDatabase() {
    context.requireOnDatabase("create");
  }

  public void createDatabase() {
    manageDatabases("create database");
  }

  private void manageDatabases(String action) {
    if (!rights.mayCreateDatabases()) {
      throw refusal("permission denied to " + action);
    }
  }

  private void createIn(SchemaDescriptor schema, Rights role) {
    boolean allowed =
        CatalogNames.isTemporary(schema.name())
            ? role.may("temporary", context.database())
            : role.may("create", schema);
    if (!allowed) {
      throw Rights.denied("schema", schema.name());
    }
  }

  private SchemaDescriptor schemaOf(Relation relation) {
    return catalog.schema(relation.schemaId()).orElseThrow();
  }

  // ---- ownership

  public void ownRelation(SqlIdentifier name) {
    context.findRelation(name).ifPresent(context::requireOwner);
  }

  private void ownIndex(SqlIdentifier name) {
    context
        .findIndex(name)
        .ifPresent(found -> context.requireOwner("index", last(name), found.table().owner()));
  }

  private void ownType(SqlIdentifier name) {
    context.findType(name).ifPresent(context::requireOwner);
  }

  private void ownSchema(SqlIdentifier name) {
    schema(name).ifPresent(context::requireOwner);
  }

  private Optional<SchemaDescriptor> schema(SqlIdentifier name) {
    return catalog.schema(context.databaseId(), last(name));
  }

  private void ownDatabase(SqlIdentifier name) {
    catalog
        .database(last(name))
        .ifPresent(database -> context.requireOwner("database", last(name), database.owner()));
  }

  private boolean ownsSchemaOf(Relation relation) {
    SchemaDescriptor schema = schemaOf(relation);
    return !CatalogNames.isTemporary(schema.name()) && rights.owns(rights.owner(schema));
  }

  /// DROP TRIGGER IF EXISTS needs no privilege if the trigger does not exist.
  public void defineTrigger(TriggerChange change) {
    if (!(context.findRelation(change.table()).orElse(null) instanceof TableDescriptor table)) {
      return;
    }
    if (change instanceof TriggerChange.Create create) {
      // Each partition gets a clone of a row trigger.
      List<TableDescriptor> tables =
          create.forEachRow() ? PartitionTree.subtree(context.catalog(), table) : List.of(table);
      tables.forEach(it -> context.requirePrivilege("trigger", it));
    } else if (change instanceof TriggerChange.Rename
        || table.triggers().named(change.name()).isPresent()) {
      context.requireOwner(table);
    }
  }

  public void maintain(SqlIdentifier name) {
    switch (context.findRelation(name).orElse(null)) {
      case TableDescriptor table -> context.requireMaintenance(table);
      case null -> {}
      default -> ownRelation(name);
    }
  }

  public void reindex(Ddl.Reindex reindex) {
    SqlIdentifier name = reindex.name();
    if (name != null && reindex.scope() == Ddl.Reindex.Scope.TABLE) {
      maintain(name);
    } else if (name != null && reindex.scope() == Ddl.Reindex.Scope.INDEX) {
      context
          .findIndex(name)
          .ifPresent(it -> context.requireMaintenance("index", last(name), it.table()));
    } else if (!rights.has(PredefinedRole.MAINTAIN)) {
      if (name == null) {
        context.requireOwner("database", context.database().name(), context.database().owner());
      } else if (reindex.scope() == Ddl.Reindex.Scope.SCHEMA) {
        ownSchema(name);
      } else {
        ownDatabase(name);
      }
    }
  }

  // ---- ALTER

  public void alter(Ddl.Alter alter) {
    SqlIdentifier name = alter.name();
    if (alter.splits()) {
      superuser("split a table");
    }
    Runnable check =
        switch (alter.kind()) {
          case TABLE, VIEW, MATERIALIZED_VIEW, SEQUENCE ->
              () -> context.findRelation(name).ifPresent(it -> alterRelation(it, alter.actions()));
          case INDEX ->
              () -> {
                ownIndex(name);
                context.findIndex(name).ifPresent(it -> alterRelation(it.table(), alter.actions()));
              };
          case SCHEMA ->
              () -> {
                ownSchema(name);
                schema(name).ifPresent(it -> alterSchema(it, alter.actions()));
              };
          case DATABASE -> () -> alterDatabase(name, alter.actions());
          case ROLE -> () -> roles().rename(name, alter.actions());
        };
    check.run();
  }

  public void configureZone(Ddl.ConfigureZone zone) {
    switch (zone.target()) {
      case RANGE -> superuser("configure the default zone");
      case DATABASE -> ownDatabase(zone.name());
      case TABLE -> ownRelation(zone.name());
    }
  }

  private void alterSchema(SchemaDescriptor schema, List<AlterAction> actions) {
    for (AlterAction action : actions) {
      if (!(action instanceof AlterAction.SetOwner(var owner))
          || changesOwner(owner, schema.owner())) {
        createInDatabase();
      }
    }
  }

  private void alterDatabase(SqlIdentifier name, List<AlterAction> actions) {
    ownDatabase(name);
    DatabaseDescriptor database = catalog.database(last(name)).orElse(null);
    if (database == null) {
      return;
    }
    for (AlterAction action : actions) {
      switch (action) {
        case AlterAction.RenameTo _ -> manageDatabases("rename database");
        case AlterAction.SetOwner(var owner) -> {
          if (changesOwner(owner, database.owner())) {
            manageDatabases("change owner of database");
          }
        }
        default -> {} // ownership is enough
      }
    }
  }

  private void alterRelation(Relation relation, List<AlterAction> actions) {
    context.requireOwner(relation);
    for (AlterAction action : actions) {
      switch (action) {
        case AlterAction.SetOwner(var owner) -> checkOwnerChange(relation, owner);
        case AlterAction.SetSchema(var target) -> moveTo(target);
        case AlterAction.RenameTo _ -> createIn(schemaOf(relation), rights);
        case AlterAction.AddConstraint add
            when add.constraint() instanceof TableConstraint.PrimaryKey
                || add.constraint() instanceof TableConstraint.Unique
                || add.constraint() instanceof TableConstraint.TemporalKey
                || add.constraint() instanceof TableConstraint.Exclusion ->
            createIn(schemaOf(relation), rights);
        default -> {} // ownership is enough
      }
    }
  }

  /// The new owner must be a role that could have created the object there.
  private void checkOwnerChange(Relation relation, SqlIdentifier name) {
    checkOwnerChange(name, relation.owner(), schemaOf(relation));
  }

  private void checkOwnerChange(SqlIdentifier name, Owner present, SchemaDescriptor schema) {
    if (changesOwner(name, present)) {
      createIn(schema, rights.ofRole(context.roleName(name)));
    }
  }

  /// Fails if the user cannot become the new owner. Naming the present one needs no further right.
  private boolean changesOwner(SqlIdentifier name, Owner present) {
    return !context.newOwner(name, present).isNamed(present.name(catalog));
  }

  private void moveTo(SqlIdentifier target) {
    schema(target)
        .ifPresent(schema -> {
          context.requireUsable(schema);
          createIn(schema, rights);
        });
  }

  // ---- DROP

  public void drop(Ddl.Drop drop) {
    for (SqlIdentifier name : drop.names()) {
      Runnable check =
          switch (drop.kind()) {
            case TABLE, VIEW, MATERIALIZED_VIEW, SEQUENCE ->
                () -> context.findRelation(name).ifPresent(this::dropRelation);
            case INDEX -> () -> ownIndex(name);
            case SCHEMA -> () -> ownSchema(name);
            case DATABASE -> () -> ownDatabase(name);
            case ROLE -> () -> roles().manage("drop", name);
          };
      check.run();
    }
  }

  private void dropRelation(Relation relation) {
    if (!ownsSchemaOf(relation)) {
      context.requireOwner(relation);
    }
  }

  // ---- types and comments

  public void defineType(TypeChange change) {
    switch (change) {
      case TypeChange.CreateEnum it -> create(it.name(), false);
      case TypeChange.CreateComposite it -> create(it.name(), false);
      case TypeChange.CreateRange it -> {
        create(it.name(), false);
        Optional.ofNullable(it.multirangeName()).ifPresent(name -> create(name, false));
      }
      case TypeChange.CreateDomain it -> create(it.name(), false);
      case TypeChange.AddLabel it -> ownType(it.name());
      case TypeChange.RenameLabel it -> ownType(it.name());
      case TypeChange.AlterFields it -> ownType(it.name());
      case TypeChange.Rename it -> ownType(it.name());
      case TypeChange.SetDomainDefault it -> ownType(it.name());
      case TypeChange.SetDomainNotNull it -> ownType(it.name());
      case TypeChange.AddDomainCheck it -> ownType(it.name());
      case TypeChange.DropDomainCheck it -> ownType(it.name());
      case TypeChange.RenameDomainCheck it -> ownType(it.name());
      case TypeChange.ValidateDomainCheck it -> ownType(it.name());
      case TypeChange.SetSchema it -> {
        ownType(it.name());
        moveTo(it.schema());
      }
      case TypeChange.SetOwner it -> {
        ownType(it.name());
        context.findType(it.name()).ifPresent(type -> checkOwnerChange(type, it.owner()));
      }
      case TypeChange.Drop it ->
          it.names().forEach(name -> context.findType(name).ifPresent(this::dropRelation));
      case TypeChange.CreateCollation it -> create(it.name(), false);
      case TypeChange.SetCollationOwner it -> {
        ownCollation(it.name());
        CollationDefinitions.find(it.name(), context)
            .ifPresent(found -> checkOwnerChange(it.owner(), found.owner(catalog), found.schema()));
      }
      case TypeChange.AlterCollation it -> {
        ownCollation(it.name());
        Optional.ofNullable(it.newSchema()).ifPresent(this::moveTo);
        if (it.newName() != null) {
          CollationDefinitions.find(it.name(), context)
              .ifPresent(found -> createIn(found.schema(), context.rights()));
        }
      }
      case TypeChange.RefreshCollations it -> {
        if (it.ofDatabase()) {
          ownDatabase(it.name());
        } else {
          ownCollation(it.name());
        }
      }
      case TypeChange.DropCollations it -> it.names().forEach(this::ownCollation);
      case TypeChange.CreateCast it -> new CastOwnership(context).create(it);
      case TypeChange.DropCast it -> new CastOwnership(context).drop(it);
    }
  }

  private void ownCollation(SqlIdentifier name) {
    CollationDefinitions.find(name, context)
        .ifPresent(it ->
            context.requireOwner("collation", it.defined().name(), it.owner(context.catalog())));
  }

  public void comment(Ddl.Comment comment) {
    SqlIdentifier name = comment.name();
    switch (comment.objectKind()) {
      case "table", "view", "materialized view", "sequence" -> ownRelation(name);
      case "domain constraint" -> ownType(name.skipLast(1));
      case "collation" -> ownCollation(name);
      case "publication" ->
          PublishedTable.find(last(name), context.databaseId(), catalog)
              .ifPresent(it -> context.requireOwner("publication", it.name(), it.owner()));
      case "cast" ->
          new CastOwnership(context).comment(comment.types().getFirst(), comment.types().getLast());
      case "column", "policy", "trigger", "constraint", "rule" -> {
        if (!name.isSimple()) {
          ownRelation(name.skipLast(1));
        }
      }
      case "index" -> ownIndex(name);
      case "type", "domain" -> ownType(name);
      case "schema" -> ownSchema(name);
      case "database" -> ownDatabase(name);
      case "role" -> roles().manage("comment on", name);
      // Dumps comment on the extensions that they create, and restores run as any role.
      case "extension" -> {}
      // Ownership of these is checked by the code that looks them up.
      case "text search configuration",
          "text search dictionary",
          "statistics",
          "event trigger" -> {}
      default -> superuser("comment on " + comment.objectKind() + " " + last(name));
    }
  }

  // ---- privileges and settings

  /// Refuses grants on a temporary schema, which cannot be shared. [GrantOptions] decides the rest.
  public void grant(Ddl.Grant grant) {
    if (grant.objectKind().equals("schema")) {
      for (SqlIdentifier name : grant.objects()) {
        schema(name)
            .filter(it -> CatalogNames.isTemporary(it.name()))
            .ifPresent(it -> {
              context.requireUsable(it);
              context.requireOwner(it);
            });
      }
    }
  }

  public void alterSettings(Ddl.AlterSettings alter) {
    SqlIdentifier role = alter.role();
    if (role == null) {
      ownDatabase(Objects.requireNonNull(alter.database()));
    } else {
      roles().alterSettings(role);
    }
  }
}
