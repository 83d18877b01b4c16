package io.massifdb.systemcatalog.pgcatalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.database.Address;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Dependent;
import io.massifdb.systemcatalog.dependency.Referenced;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_depend`: the edges of the [DependencyGraph], the [StructuralDependencies], and
/// the members of extensions.
public final class PgDepend extends CatalogTable {
  private static final long EXTENSION_CATALOG = 3079;
  static final long TYPE_CATALOG = 1247;
  static final long COLLATION_CATALOG = 3456;

  public PgDepend() {
    super(
        "pg_depend",
        2.5,
        SystemKey.of("objid", ObjectLookup.OID_OF_USER),
        SystemKey.of("refobjid", ObjectLookup.DEPENDED_ON));
  }

  /// Marks a built-in object as a member of the extension that every database has, so that pg_dump
  /// leaves it out.
  private static void addExtension(RowSet rows, long catalog, long object) {
    rows.add()
        .set("classid", catalog)
        .set("objid", object)
        .set("refclassid", EXTENSION_CATALOG)
        .set("refobjid", ExtensionCatalog.PLPGSQL)
        .set("deptype", "e");
  }

  /// pg_dump creates objects in the order of these rows.
  private static void addEdges(RowSet rows, Relation relation, DatabaseView database) {
    if (relation instanceof TypeDescriptor type && type.type().user() instanceof RowType row) {
      addFields(rows, type, row, database);
      return;
    }
    Map<Address, Set<Address>> all = new LinkedHashMap<>();
    for (DependencyGraph.Edge edge : new DependencyGraph(database.catalog()).edges(relation)) {
      Address to = address(edge.to(), relation.schemaId(), database);
      if (to != null) {
        addresses(edge.from())
            .forEach(it -> all.computeIfAbsent(it, _ -> new LinkedHashSet<>()).add(to));
      }
    }
    all.forEach((from, targets) -> {
      // A dependency on a column implies one on its table.
      Each.filter(List.copyOf(targets), it -> it.column() != 0)
          .forEach(it -> targets.remove(new Address(it.catalog(), it.oid())));
      boolean index = from.catalog() == PgClass.OID && from.oid() != relation.id();
      boolean ttl = from.equals(new Address(PgClass.OID, relation.id()));
      // The structure ties an index to its table and columns, and no table depends on itself.
      targets.stream()
          .filter(to -> !(index || ttl) || to.catalog() != PgClass.OID || to.oid() != relation.id())
          .forEach(to -> add(rows, from, to, "n"));
    });
  }

  /// The fields of a composite type have their dependencies as columns do.
  private static void addFields(
      RowSet rows, TypeDescriptor type, RowType row, DatabaseView database) {
    for (int i = 0; i < row.fields().size(); i++) {
      for (Referenced used : DependencyGraph.ofType(row.fields().get(i).type())) {
        Address to = address(used, type.schemaId(), database);
        if (to != null) {
          add(rows, new Address(PgClass.OID, type.id(), type.fieldNumber(i)), to, "n");
        }
      }
    }
  }

  private static void addSearchObjects(RowSet rows, DatabaseView database) {
    Installations installed = ExtensionCatalog.names(database).installations();
    for (SearchObject user : installed.searchObjects()) {
      for (Referenced used : DependencyGraph.referencedBy(user, installed)) {
        add(
            rows,
            new Address(ExtensionCatalog.catalogOf(user), user.oid()),
            requireNonNull(address(used, user.schemaId(), database)),
            "n");
      }
    }
  }

  private static List<Address> addresses(Dependent dependent) {
    return switch (dependent) {
      case Dependent.OfDefinition it -> addresses(it.definition());
      case Dependent.OfColumn it ->
          List.of(
              new Address(PgClass.OID, it.table().id(), it.table().columnNumber(it.column().id())));
      case Dependent.OfIndex it -> List.of(new Address(PgClass.OID, it.index().oid()));
      case Dependent.Whole it -> List.of(new Address(catalogOf(it.relation()), it.relation().id()));
    };
  }

  /// The objects for which PostgreSQL records the dependencies of a definition.
  private static List<Address> addresses(Definition definition) {
    Relation owner = definition.owner();
    int number = definition.number();
    Address whole = new Address(catalogOf(owner), owner.id());
    return switch (definition.kind()) {
      case QUERY ->
          List.of(
              definition.isBody()
                  ? whole
                  : new Address(PgRewrite.OID, SyntheticOids.of(owner.id(), 0)));
      case DEFAULT, GENERATED -> {
        TableDescriptor table = (TableDescriptor) owner;
        yield table.column(number).filling().isIdentity()
            ? List.of()
            : List.of(
                new Address(
                    PgAttrdef.OID, SyntheticOids.of(owner.id(), table.columnNumber(number))));
      }
      case CHECK, DOMAIN_CHECK ->
          List.of(new Address(PgConstraint.OID, SyntheticOids.of(owner.id(), number)));
      case TRIGGER -> List.of(new Address(PgTrigger.OID, definition.trigger().oid()));
      case POLICY_USING, POLICY_CHECK ->
          List.of(new Address(PgPolicy.OID, definition.policy().id()));
      case PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT, TTL -> List.of(whole);
      case INDEXED ->
          ((TableDescriptor) owner)
              .indexes().stream()
                  .filter(it -> it.uses(number))
                  .map(it -> new Address(PgClass.OID, it.oid()))
                  .toList();
    };
  }

  /// Null for a built-in object, which cannot be dropped.
  ///
  /// @param schemaId of the dependent, which chooses among collations of one name
  private static @Nullable Address address(
      Referenced object, long schemaId, DatabaseView database) {
    return switch (object) {
      case Referenced.OfRelation(long id, int column) -> {
        Relation target = database.catalog().relation(id).orElse(null);
        yield new Address(
            catalogOf(target),
            id,
            target instanceof TableDescriptor table && column != 0
                ? table.columnNumber(column)
                : 0);
      }
      case Referenced.OfConstraint it -> new Address(PgConstraint.OID, it.oid());
      case Referenced.OfCollation(String name) ->
          database
              .collations()
              .defined(name, schemaId)
              .map(it -> new Address(COLLATION_CATALOG, it.defined().id()))
              .orElse(null);
      case Referenced.OfSearchObject it when it.extension() == null -> {
        SearchObject defined = ExtensionCatalog.names(database).installations().find(it.oid());
        yield defined == null ? null : new Address(ExtensionCatalog.catalogOf(defined), it.oid());
      }
      default -> ExtensionCatalog.address(object);
    };
  }

  static long catalogOf(@Nullable Relation object) {
    return switch (object) {
      case RoutineDescriptor routine -> RoutineRows.catalogOf(routine);
      case TypeDescriptor _ -> TYPE_CATALOG;
      case null, default -> PgClass.OID;
    };
  }

  static void add(RowSet rows, Address from, Address to, String type) {
    rows.add()
        .set("classid", from.catalog())
        .set("objid", from.oid())
        .set("objsubid", from.column())
        .set("refclassid", to.catalog())
        .set("refobjid", to.oid())
        .set("refobjsubid", to.column())
        .set("deptype", type);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    StructuralDependencies structure = new StructuralDependencies(rows, database);
    if (rows.wantsRest()) {
      addExtension(rows, PgNamespace.OID, SystemSchemas.MASSIF_INTERNAL_OID);
      for (SystemRelation table : ListedRelations.ALL.list()) {
        if (table.schema().equals(SystemSchemas.MASSIF_INTERNAL)) {
          addExtension(rows, PgClass.OID, table.oid());
        }
      }
      new ExtensionCatalog(database).addMembers(rows);
      addSearchObjects(rows, database);
      structure.ofDatabase();
    }
    Stream.of(
            rows.wantedTypes(database),
            rows.wantedTables(database),
            rows.wantedRoutines(database),
            rows.wantedSequences(database))
        .<Relation>flatMap(List::stream)
        .forEach(relation -> {
          structure.of(relation);
          addEdges(rows, relation, database);
        });
  }
}
