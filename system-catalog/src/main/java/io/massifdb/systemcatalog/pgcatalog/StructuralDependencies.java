package io.massifdb.systemcatalog.pgcatalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.systemcatalog.database.Address;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The rows of `pg_depend` that follow from how objects are put together, and not from the names in
/// their definitions: an object needs its schema, and a part goes with its whole.
///
/// The kinds are PostgreSQL's: `n` needs CASCADE, `a` is dropped along, `i` is an internal part,
/// and `P` and `S` tie the index of a partition to the parent's index and to its table.
record StructuralDependencies(RowSet rows, DatabaseView database) {

  private static final long CASTS = 2605;
  private static final long LANGUAGES = 2612;
  private static final long DEFAULT_ACLS = 826;
  private static final long PUBLICATIONS = 6104;
  private static final long PUBLISHED_TABLES = 6106;
  private static final long PUBLISHED_SCHEMAS = 6237;

  void of(Relation relation) {
    Address whole = new Address(PgDepend.catalogOf(relation), relation.id());
    inSchema(whole, relation.schemaId());
    switch (relation) {
      case TableDescriptor table -> table(table);
      case TypeDescriptor type -> type(type);
      case SequenceDescriptor sequence ->
          database
              .table(sequence.ownerTableId())
              .ifPresent(table ->
                  add(
                      whole,
                      column(table, sequence.ownerColumnId()),
                      database.isIdentity(sequence) ? "i" : "a"));
      case RoutineDescriptor routine -> {
        if (routine.body().language().equals("plpgsql")) {
          add(whole, new Address(LANGUAGES, PgLanguage.PLPGSQL), "n");
        }
      }
    }
  }

  /// The objects that the descriptors of the database and of its schemas hold.
  void ofDatabase() {
    add(
        new Address(LANGUAGES, PgLanguage.PLPGSQL),
        new Address(ExtensionCatalog.OID, ExtensionCatalog.PLPGSQL),
        "e");
    for (SchemaDescriptor schema : database.catalog().schemas(database.id())) {
      schema
          .collations()
          .forEach(it -> inSchema(new Address(PgDepend.COLLATION_CATALOG, it.id()), schema.id()));
    }
    database.descriptor().ifPresent(this::parts);
  }

  private void parts(DatabaseDescriptor owner) {
    for (InstalledExtension it : owner.installations().extensions()) {
      inSchema(
          new Address(ExtensionCatalog.OID, ExtensionCatalog.oid(it.extension())), it.schemaId());
    }
    for (SearchObject it : owner.installations().searchObjects()) {
      inSchema(new Address(ExtensionCatalog.catalogOf(it), it.oid()), it.schemaId());
    }
    for (UserCasts.UserCast cast : owner.casts().casts()) {
      LongStream.of(cast.source(), cast.target())
          .filter(oid -> database.type(oid).isPresent())
          .forEach(oid -> add(new Address(CASTS, cast.id()), typeOf(oid), "n"));
      if (cast.functionId() != 0) {
        add(new Address(CASTS, cast.id()), new Address(PgProc.OID, cast.functionId()), "n");
      }
    }
    for (EventTrigger it : owner.eventTriggers()) {
      add(new Address(PgEventTrigger.OID, it.id()), new Address(PgProc.OID, it.functionId()), "n");
    }
    for (DefaultPrivileges it : owner.defaultPrivileges()) {
      if (it.schemaId() != 0) {
        add(new Address(DEFAULT_ACLS, it.id()), new Address(PgNamespace.OID, it.schemaId()), "a");
      }
    }
    for (Publication publication : owner.publications()) {
      for (Publication.InSchema it : publication.schemas()) {
        if (database.schema(it.schemaId()).isPresent()) {
          Address member = new Address(PUBLISHED_SCHEMAS, it.id());
          add(member, new Address(PUBLICATIONS, publication.id()), "a");
          add(member, new Address(PgNamespace.OID, it.schemaId()), "a");
        }
      }
    }
  }

  private void type(TypeDescriptor type) {
    add(typeOf(type.arrayOid()), typeOf(type.id()), "i");
    if (!type.isDomain() && type.type().row() != null) {
      add(new Address(PgClass.OID, type.id()), typeOf(type.id()), "i");
    }
    if (type.baseDomainId() != 0) {
      add(typeOf(type.id()), typeOf(type.baseDomainId()), "n");
    }
    for (DomainConstraint check : DomainConstraint.of(List.of(type), database)) {
      add(new Address(PgConstraint.OID, check.oid()), typeOf(type.id()), "a");
    }
    DomainNotNull.of(List.of(type), database)
        .forEach(it -> add(new Address(PgConstraint.OID, it.oid()), typeOf(type.id()), "a"));
  }

  private void table(TableDescriptor table) {
    Address whole = relation(table.id());
    add(typeOf(table.id()), whole, "i");
    add(typeOf(DatabaseView.rowType(table).arrayOid()), typeOf(table.id()), "i");
    if (table.viewSql() != null) {
      Address rule = new Address(PgRewrite.OID, SyntheticOids.of(table.id(), 0));
      add(rule, whole, "i");
      if (database.postgresVersion().listsViewAsUsedByItsRule()) {
        add(rule, whole, "n");
      }
    }
    for (ColumnDescriptor column : table.visibleColumns()) {
      if (column.defaultSql() != null && !column.filling().isIdentity()) {
        add(
            new Address(
                PgAttrdef.OID, SyntheticOids.of(table.id(), table.columnNumber(column.id()))),
            column(table, column.id()),
            column.isGenerated() ? "i" : "a");
      }
    }
    DatabaseView.indexes(table).forEach(this::index);
    ConstraintView.of(table, database.catalog()).forEach(this::constraint);
    table.triggers().list().forEach(it -> trigger(table, it));
    for (StatisticsObject each : table.declarations().listedStatistics()) {
      Address statistics = new Address(PgStatisticExt.OID, PgStatisticExt.oid(table, each));
      onColumns(statistics, table, each.columnIds());
      inSchema(statistics, table.schemaId());
    }
    for (Policy policy : table.properties().security().policies()) {
      add(new Address(PgPolicy.OID, policy.id()), whole, "a");
    }
    for (TableReplication.Membership it : table.properties().replication().memberships()) {
      Address member = new Address(PUBLISHED_TABLES, it.id());
      add(member, new Address(PUBLICATIONS, it.publicationId()), "a");
      add(member, whole, "a");
      it.columnIds().forEach(id -> add(member, column(table, id), "n"));
    }
    table.inheritance().parentIds().forEach(id -> add(whole, relation(id), "n"));
    if (table.partitioning().boundingId() != 0) {
      add(whole, relation(table.partitioning().boundingId()), "a");
    }
    visible(table, table.partitioning().keyColumnIds())
        .forEach(id -> add(column(table, id), whole, "i"));
  }

  private void index(TableIndex found) {
    TableDescriptor table = found.table();
    IndexDescriptor index = found.index();
    Address self = relation(index.oid());
    List<Integer> plain = Each.filter(used(table, index), id -> !table.column(id).hidden());
    List<Integer> computed = Each.filter(used(table, index), id -> table.column(id).hidden());
    if (found.isConstraint()) {
      add(self, new Address(PgConstraint.OID, index.oid()), "i");
      onColumns(new Address(PgConstraint.OID, index.oid()), table, plain);
    } else {
      onColumns(self, table, plain);
    }
    // PostgreSQL records the columns of the key, of its expressions and of the predicate apart.
    visible(table, computed).forEach(id -> add(self, column(table, id), "a"));
    if (index.conditionColumnId() != 0) {
      visible(table, List.of(index.conditionColumnId()))
          .forEach(id -> add(self, column(table, id), "a"));
    }
    long parent = PartitionTree.parentIndex(table, index);
    if (parent != 0) {
      add(self, relation(parent), "P");
      add(self, relation(table.id()), "S");
      if (database.constraint(parent).isPresent()) {
        Address constraint = new Address(PgConstraint.OID, index.oid());
        add(constraint, new Address(PgConstraint.OID, parent), "P");
        add(constraint, relation(table.id()), "S");
      }
    }
  }

  private static List<Integer> used(TableDescriptor table, IndexDescriptor index) {
    return Stream.concat(
            HashSharding.columns(table, index).stream().map(IndexColumn::columnId),
            index.storedColumnIds().stream())
        .toList();
  }

  /// Replaces each expression among the columns by the columns that it reads.
  private static List<Integer> visible(TableDescriptor table, List<Integer> ids) {
    return ids.stream()
        .map(table::column)
        .flatMap(it ->
            it.isExpression()
                ? StoredText.ownColumns(requireNonNull(it.defaultSql())).stream()
                : Stream.of(it.id()))
        .distinct()
        .toList();
  }

  private void constraint(ConstraintView constraint) {
    if (constraint instanceof ConstraintView.KeyConstraint) {
      return; // Its index has told its columns.
    }
    Address self = new Address(PgConstraint.OID, constraint.oid());
    onColumns(self, constraint.table(), constraint.columnIds());
    if (constraint instanceof ConstraintView.Reference reference) {
      ForeignKey key = reference.foreignKey();
      database
          .table(key.referencedTableId())
          .ifPresent(parent ->
              key.referencedColumnIds().forEach(id -> add(self, column(parent, id), "n")));
      long index = PgConstraint.referencedKey(key, database);
      if (index != 0) {
        add(self, relation(index), "n");
      }
    }
  }

  private void trigger(TableDescriptor table, Trigger trigger) {
    Address self = new Address(PgTrigger.OID, trigger.oid());
    add(self, relation(table.id()), "a");
    if (trigger.action().functionId() != 0) {
      add(self, new Address(PgProc.OID, trigger.action().functionId()), "n");
    }
    trigger.columnIds().forEach(id -> add(self, column(table, id), "n"));
    Trigger.Constraint constraint = trigger.constraint();
    if (constraint != null) {
      Address part = new Address(PgConstraint.OID, trigger.oid());
      add(part, self, "i");
      add(part, relation(table.id()), "a");
      if (constraint.referencedTableId() != 0) {
        add(self, relation(constraint.referencedTableId()), "a");
      }
    }
    Optional.ofNullable(PartitionTree.parent(database.catalog(), table))
        .flatMap(parent -> PartitionTree.original(parent, trigger))
        .ifPresent(original -> {
          add(self, new Address(PgTrigger.OID, original.oid()), "P");
          add(self, relation(table.id()), "S");
        });
  }

  /// A part that has no columns goes with the whole table.
  private void onColumns(Address part, TableDescriptor table, List<Integer> ids) {
    if (ids.isEmpty()) {
      add(part, relation(table.id()), "a");
    }
    ids.stream().distinct().forEach(id -> add(part, column(table, id), "a"));
  }

  /// @param schemaId 0 for `pg_catalog`, which cannot be dropped
  private void inSchema(Address object, long schemaId) {
    if (schemaId != 0) {
      add(object, new Address(PgNamespace.OID, schemaId), "n");
    }
  }

  private static Address relation(long oid) {
    return new Address(PgClass.OID, oid);
  }

  private static Address column(TableDescriptor table, int id) {
    return new Address(PgClass.OID, table.id(), table.columnNumber(id));
  }

  private static Address typeOf(long oid) {
    return new Address(PgDepend.TYPE_CATALOG, oid);
  }

  private void add(Address from, Address to, String kind) {
    PgDepend.add(rows, from, to, kind);
  }
}
