package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Ownership;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/// The objects that a restore takes from a backup's catalog, under their old ids. A table brings
/// its partitions or heirs, types, routines and owned sequences. The database and schema of every
/// relation are included, even if they already exist in the target.
///
/// @param source the backup's whole catalog
/// @param remarks what was left out, for the user
public record Selection(
    RestoreRequest request, CatalogSnapshot source, CatalogSnapshot chosen, List<String> remarks) {

  /// The result depends only on the arguments, so a node that takes over the job selects the same
  /// objects.
  ///
  /// @throws SqlException 42704 if an object needs one that is not restored
  public static Selection of(CatalogSnapshot backedUp, RestoreRequest request) {
    // The ids of the backup's roles mean nothing in another cluster.
    CatalogSnapshot source = Ownership.replaced(backedUp, it -> Owner.named(it.name(backedUp)));
    SortedMap<Long, Relation> relations = new TreeMap<>();
    List<String> remarks = new ArrayList<>();
    Set<Long> ids = Set.copyOf(request.targets().ids());
    Set<Long> withPartitions = new TreeSet<>(ids);
    ids.forEach(id ->
        source
            .table(id)
            .ifPresent(table ->
                PartitionTree.withDescendants(source, table)
                    .forEach(it -> withPartitions.add(it.id()))));
    for (Relation relation : source.relations()) {
      if (isAskedFor(relation, request, withPartitions)
          && !isTemporary(relation.schemaId(), source)) {
        relations.put(relation.id(), withFinishedIndexes(relation, source, remarks));
      }
    }
    if (request.isOfTables()) {
      List.copyOf(relations.values()).forEach(it -> addNeeded(it, source, relations));
    }
    Map<Long, Long> bound = new MissingObjects(source, request, relations, remarks).settle();

    Set<Long> parents = new TreeSet<>();
    relations.values().forEach(it -> parents.addAll(List.of(it.databaseId(), it.schemaId())));
    List<SchemaDescriptor> schemas = List.copyOf(source.schemas());
    List<DatabaseDescriptor> databases = List.copyOf(source.databases());
    if (request.isOfTables()) {
      databases =
          Each.map(databases, it -> RestoredInstallations.usedBy(relations.values(), it, source));
      databases.forEach(it -> parents.addAll(RestoredInstallations.schemas(it)));
      schemas = Each.map(schemas, it -> RestoredCollations.usedBy(relations.values(), it, source));
      schemas.stream().filter(it -> !it.collations().isEmpty()).forEach(it -> parents.add(it.id()));
    }
    LongPredicate whole = id -> request.isOfCluster() || ids.contains(id);
    CatalogSnapshot chosen =
        CatalogSnapshot.of(
            0,
            Each.filter(databases, it -> whole.test(it.id()) || parents.contains(it.id())),
            Each.filter(
                schemas,
                it ->
                    (whole.test(it.databaseId()) || parents.contains(it.id()))
                        && !CatalogNames.isTemporary(it.name())),
            relations.values(),
            request.isOfCluster() ? source.roles() : List.of());
    return new Selection(request.withLive(bound), source, chosen, List.copyOf(remarks));
  }

  private static boolean isAskedFor(Relation relation, RestoreRequest request, Set<Long> ids) {
    return switch (request.targets().kind()) {
      case CLUSTER -> true;
      case DATABASES -> ids.contains(relation.databaseId());
      case TABLES ->
          ids.contains(relation.id())
              || (relation instanceof SequenceDescriptor sequence
                  && ids.contains(sequence.ownerTableId())
                  && !request.live().containsKey(sequence.id()));
    };
  }

  static boolean isTemporary(long schemaId, CatalogSnapshot source) {
    return source.schema(schemaId).filter(it -> !CatalogNames.isTemporary(it.name())).isEmpty();
  }

  /// Leaves out the indexes that were being built or dropped, since those statements had not
  /// returned.
  private static Relation withFinishedIndexes(
      Relation relation, CatalogSnapshot source, List<String> remarks) {
    if (!(relation instanceof TableDescriptor table)) {
      return relation;
    }
    for (IndexDescriptor index : Each.filter(table.indexes(), it -> !it.state().isPublic())) {
      remarks.add(
          "index \"%s\" of %s is left out: it was being built or dropped"
              .formatted(index.name(), describe(table, source)));
    }
    return table.withIndexes(table.publicIndexes());
  }

  private static void addNeeded(Relation user, CatalogSnapshot source, Map<Long, Relation> into) {
    Set<Long> used = new TreeSet<>();
    if (user instanceof TableDescriptor table) {
      for (ColumnDescriptor column : table.columns()) {
        if (column.state().isPublic()) {
          addOids(column.type(), used);
        }
      }
    } else if (user instanceof TypeDescriptor type) {
      addOids(type.type(), used);
      used.add(type.baseDomainId());
    }
    for (Definition definition : Definition.of(user)) {
      definition.references().forEach(it -> used.add(it.objectId()));
    }
    for (long id : used) {
      Relation needed = source.relation(id).orElse(null);
      if ((needed instanceof TypeDescriptor || needed instanceof RoutineDescriptor)
          && !isTemporary(needed.schemaId(), source)
          && into.putIfAbsent(id, needed) == null) {
        addNeeded(needed, source, into);
      }
    }
  }

  private static void addOids(SqlType type, Set<Long> into) {
    into.add((long) type.catalogOid());
    if (type.user() instanceof RangeDefinition range) {
      into.add((long) range.multirange().oid());
    }
    TypeParts.of(type).forEach(part -> addOids(part, into));
  }

  /// The tables and materialized views.
  public List<TableDescriptor> storedTables() {
    List<TableDescriptor> tables = new ArrayList<>();
    for (Relation relation : chosen.relations()) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        tables.add(table);
      }
    }
    return tables;
  }

  /// Whether a restored table has a foreign key to an existing one.
  public boolean refersToLiveTables() {
    return storedTables().stream()
        .flatMap(it -> it.foreignKeys().stream())
        .anyMatch(it -> request.live().containsKey(it.referencedTableId()));
  }

  /// The databases whose large objects are restored.
  public List<DatabaseDescriptor> wholeDatabases() {
    return request.isOfTables() ? List.of() : List.copyOf(chosen.databases());
  }

  /// Returns the objects under whose ids data is stored, in the order of those ids.
  public List<Descriptor> owners() {
    List<Descriptor> owners =
        new ArrayList<>(Each.map(storedTables(), new RestoredBounds(this)::forRows));
    owners.addAll(wholeDatabases());
    owners.sort(Comparator.comparingLong(Descriptor::id));
    return owners;
  }

  /// Every descriptor that was chosen: databases, schemas, relations, then roles.
  List<Descriptor> descriptors() {
    return Each.map(chosen.changesSince(CatalogSnapshot.empty()), DescriptorChange::descriptor);
  }

  /// Names a relation of the backup for a message.
  public static String describe(Relation relation, CatalogSnapshot source) {
    String schema = source.schema(relation.schemaId()).map(it -> it.name() + ".").orElse("");
    return relation.kindName() + " \"" + schema + relation.name() + "\"";
  }

  /// Names a foreign key with all that is needed to add it again.
  public static String describe(TableDescriptor table, ForeignKey key, CatalogSnapshot source) {
    TableDescriptor target = source.table(key.referencedTableId()).orElseThrow();
    return "foreign key \"%s\" from %s (%s) to %s (%s)%s%s"
        .formatted(
            key.name(),
            describe(table, source),
            columns(table, key.columnIds()),
            describe(target, source),
            columns(target, key.referencedColumnIds()),
            action("UPDATE", key.onUpdate()),
            action("DELETE", key.onDelete()));
  }

  private static String columns(TableDescriptor table, List<Integer> ids) {
    return String.join(", ", Each.map(ids, id -> table.column(id).name()));
  }

  private static String action(String event, ForeignKey.Action action) {
    return action == ForeignKey.Action.NO_ACTION
        ? ""
        : " ON " + event + " " + action.name().replace('_', ' ');
  }
}
