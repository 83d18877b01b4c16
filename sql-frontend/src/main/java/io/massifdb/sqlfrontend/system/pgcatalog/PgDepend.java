package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.extension.ExtensionUses;
import io.massifdb.catalog.extension.SearchObject;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SyntheticOids;
import io.massifdb.sqlfrontend.system.TableIndex;
import io.massifdb.sqlfrontend.system.extension.ExtensionCatalog;
import io.massifdb.sqlfrontend.system.routine.RoutineRows;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_depend`: what definitions refer to, which column owns a sequence, which
/// constraint an index.
public final class PgDepend extends ListedTable {
  private static final long EXTENSION_CATALOG = 3079;
  private static final long TYPE_CATALOG = 1247;

  /// Its row is in `pg_extension.txt`.
  private static final long MASSIF_EXTENSION = 13701;

  public PgDepend() {
    super("pg_depend");
  }

  /// What is there anyway, so that pg_dump leaves it out.
  private static void addExtension(RowSet rows, long catalog, long object) {
    rows.add()
        .set("classid", catalog)
        .set("objid", object)
        .set("refclassid", EXTENSION_CATALOG)
        .set("refobjid", MASSIF_EXTENSION)
        .set("deptype", "e");
  }

  /// A dump creates a table after those whose row types its columns have.
  private static void addRowTypes(RowSet rows, TableDescriptor table) {
    table
        .rowTypeTables()
        .forEach(id -> add(rows, PgClass.OID, table.id(), PgClass.OID, id, 0, "n"));
  }

  /// A configuration that a routine names is dumped early, and its dictionaries must be too.
  private static void addDictionaries(RowSet rows, DatabaseView database) {
    List<SearchObject> all = ExtensionCatalog.names(database).installations().searchObjects();
    for (SearchObject user : all) {
      for (SearchObject used : all) {
        if (ExtensionUses.uses(user, used)) {
          add(
              rows,
              ExtensionCatalog.catalogOf(user),
              user.oid(),
              ExtensionCatalog.catalogOf(used),
              used.oid(),
              0,
              "n");
        }
      }
    }
  }

  /// Without them pg_dump makes types in the order of their names.
  private static void addParts(RowSet rows, TypeDescriptor type) {
    DomainType domain = type.type().domain();
    RowType row = type.type().row();
    if (domain != null) {
      addPart(rows, type, domain.base());
    } else if (type.type().user() instanceof RangeDefinition range) {
      addPart(rows, type, range.isMultirange() ? range.twin().type() : range.subtype());
    } else if (row != null) {
      row.fields().forEach(field -> addPart(rows, type, field.type()));
    }
  }

  private static void addPart(RowSet rows, TypeDescriptor type, SqlType part) {
    SqlType own = part.domain() == null && part.isArray() ? part.elementWithDomain() : part;
    if (own.user() != null) {
      rows.add()
          .set("classid", TYPE_CATALOG)
          .set("objid", type.id())
          .set("refclassid", TYPE_CATALOG)
          .set("refobjid", own.catalogOid())
          .set("deptype", "n");
    }
  }

  /// What a definition refers to, as PostgreSQL records it: for the rule of a view, for a default,
  /// for a constraint, for an index, or for a domain.
  private static void addReferences(RowSet rows, Definition written, DatabaseView database) {
    Definition definition = written.withText(database.deparser().migrated(written));
    long owner = definition.owner().id();
    int number = definition.number();
    switch (definition.kind()) {
      case QUERY -> {
        if (definition.isBody()) {
          addReferences(rows, RoutineRows.PG_PROC, owner, definition, database);
          return;
        }
        add(rows, PgRewrite.OID, SyntheticOids.of(owner, 0), PgClass.OID, owner, 0, "i");
        addReferences(rows, PgRewrite.OID, SyntheticOids.of(owner, 0), definition, database);
        for (long key : database.deparser().groupedKeys(definition)) {
          add(rows, PgRewrite.OID, SyntheticOids.of(owner, 0), PgConstraint.OID, key, 0, "n");
        }
      }
      case DEFAULT, GENERATED -> {
        TableDescriptor table = (TableDescriptor) definition.owner();
        if (!table.column(number).filling().isIdentity()) {
          addReferences(
              rows,
              PgAttrdef.OID,
              SyntheticOids.of(owner, table.columnNumber(number)),
              definition,
              database);
        }
      }
      case CHECK, DOMAIN_CHECK ->
          addReferences(
              rows, PgConstraint.OID, SyntheticOids.of(owner, number), definition, database);
      case TRIGGER ->
          addReferences(rows, PgTrigger.OID, definition.trigger().oid(), definition, database);
      case PARAMETER_DEFAULT, ROUTINE ->
          addReferences(rows, catalogOf(definition.owner()), owner, definition, database);
      case POLICY_USING, POLICY_CHECK -> {
        add(rows, PgPolicy.OID, definition.policy().id(), PgClass.OID, owner, 0, "a");
        addReferences(rows, PgPolicy.OID, definition.policy().id(), definition, database);
      }
      case DOMAIN_DEFAULT -> addReferences(rows, TYPE_CATALOG, owner, definition, database);
      case INDEXED ->
          ((TableDescriptor) definition.owner())
              .indexes().stream()
                  .filter(index -> index.uses(number))
                  .forEach(
                      index -> addReferences(rows, PgClass.OID, index.oid(), definition, database));
    }
  }

  private static void addReferences(
      RowSet rows, long catalog, long object, Definition definition, DatabaseView database) {
    List<StoredText.Reference> references = definition.references();
    Set<Long> byColumn = new HashSet<>();
    references.stream().filter(it -> it.columnId() != 0).forEach(it -> byColumn.add(it.objectId()));
    for (StoredText.Reference reference : references) {
      long id = reference.objectId();
      Relation target = database.catalog().relation(id).orElse(null);
      if (target instanceof TableDescriptor table && reference.columnId() != 0) {
        String type = definition.kind() == Definition.Kind.INDEXED ? "a" : "n";
        add(rows, catalog, object, PgClass.OID, id, table.columnNumber(reference.columnId()), type);
      } else if (!byColumn.contains(id)) {
        add(rows, catalog, object, catalogOf(target), id, 0, "n");
      }
    }
    // Without these pg_dump makes routines and domains before the configurations that they name.
    for (SearchObject each : ExtensionCatalog.names(database).installations().searchObjects()) {
      if (ExtensionUses.uses(definition, each)) {
        add(rows, catalog, object, ExtensionCatalog.catalogOf(each), each.oid(), 0, "n");
      }
    }
  }

  private static long catalogOf(@Nullable Relation object) {
    return switch (object) {
      case RoutineDescriptor routine -> RoutineRows.catalogOf(routine);
      case TypeDescriptor _ -> TYPE_CATALOG;
      case null, default -> PgClass.OID;
    };
  }

  private static void add(
      RowSet rows,
      long catalog,
      long object,
      long targetCatalog,
      long target,
      int column,
      String type) {
    rows.add()
        .set("classid", catalog)
        .set("objid", object)
        .set("refclassid", targetCatalog)
        .set("refobjid", target)
        .set("refobjsubid", column)
        .set("deptype", type);
  }

  private static int ownerNumber(SequenceDescriptor sequence, DatabaseView database) {
    return database.tables().stream()
        .filter(table -> table.id() == sequence.ownerTableId())
        .findFirst()
        .map(table -> table.columnNumber(sequence.ownerColumnId()))
        .orElse(sequence.ownerColumnId());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    addExtension(rows, PgNamespace.OID, SystemSchemas.MASSIF_INTERNAL_OID);
    for (RelationView relation : database.relations()) {
      if (relation.schema().equals(SystemSchemas.MASSIF_INTERNAL)) {
        addExtension(rows, PgClass.OID, relation.oid());
      }
    }
    new ExtensionCatalog(database).addMembers(rows);
    addDictionaries(rows, database);
    database.types().forEach(type -> addParts(rows, type));
    database.tables().forEach(table -> addRowTypes(rows, table));
    Stream.of(database.types(), database.tables(), RoutineRows.withOperators(database))
        .<Relation>flatMap(List::stream)
        .flatMap(owner -> Definition.of(owner).stream())
        .forEach(definition -> addReferences(rows, definition, database));
    for (SequenceDescriptor sequence : database.sequences()) {
      if (sequence.ownerTableId() != 0) {
        rows.add()
            .set("classid", PgClass.OID)
            .set("objid", sequence.id())
            .set("refclassid", PgClass.OID)
            .set("refobjid", sequence.ownerTableId())
            .set("refobjsubid", ownerNumber(sequence, database))
            .set("deptype", database.isIdentity(sequence) ? "i" : "a");
      }
    }
    for (TableIndex index : database.indexes()) {
      if (index.isConstraint()) {
        rows.add()
            .set("classid", PgClass.OID)
            .set("objid", index.index().oid())
            .set("refclassid", PgConstraint.OID)
            .set("refobjid", index.index().oid())
            .set("deptype", "i");
      }
    }
  }
}
