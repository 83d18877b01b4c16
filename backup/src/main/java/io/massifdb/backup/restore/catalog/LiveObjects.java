package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.type.TableRowTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Binds restored relations to existing tables, views and sequences that are not restored with
/// them. Such a relation may have changed since the restored moment, so its columns are matched
/// again.
public final class LiveObjects {
  private final Selection selection;
  private final IdMap ids;
  private final CatalogSnapshot target;
  private final Map<Long, Long> live;

  LiveObjects(Selection selection, IdMap ids, CatalogSnapshot target) {
    this.selection = selection;
    this.ids = ids;
    this.target = target;
    this.live = selection.request().live();
  }

  /// Returns the request with the existing relation that could stand for each one of the source:
  /// the same object, or else one of the same name and kind.
  ///
  /// @param sameCluster whether the source's ids are this cluster's
  public static RestoreRequest offeredTo(
      RestoreRequest request, CatalogSnapshot source, CatalogSnapshot target, boolean sameCluster) {
    if (!request.isOfTables()) {
      return request;
    }
    Set<Long> restored = new TreeSet<>();
    for (long id : request.targets().ids()) {
      source
          .table(id)
          .ifPresent(
              it -> PartitionTree.subtree(source, it).forEach(part -> restored.add(part.id())));
    }
    Map<Long, Long> live = new TreeMap<>();
    for (Relation old : source.relations()) {
      source
          .database(old.databaseId())
          .flatMap(it -> database(it, request, target))
          .flatMap(it -> counterpart(old, source, it.id(), target, sameCluster))
          .filter(it ->
              !(old instanceof SequenceDescriptor sequence
                      && restored.contains(sequence.ownerTableId()))
                  || (request.fromHistory() && hasOutlivedOwner(sequence, it, source)))
          .ifPresent(it -> live.put(old.id(), it.id()));
    }
    return request.withLive(live);
  }

  /// The existing database that receives the tables of one of the source.
  static Optional<DatabaseDescriptor> database(
      DatabaseDescriptor old, RestoreRequest request, CatalogSnapshot target) {
    String into = request.database();
    return into != null
        ? target.database(into)
        : target
            .database(old.id())
            .filter(_ -> request.fromHistory())
            .or(() -> target.database(old.name()));
  }

  static Optional<Relation> counterpart(
      Relation old,
      CatalogSnapshot source,
      long databaseId,
      CatalogSnapshot target,
      boolean sameCluster) {
    if (old instanceof TypeDescriptor
        || old instanceof RoutineDescriptor
        || Selection.isTemporary(old.schemaId(), source)) {
      return Optional.empty();
    }
    String schema = source.schema(old.schemaId()).orElseThrow().name();
    return target
        .relation(old.id())
        .filter(it -> sameCluster && it.databaseId() == databaseId)
        .or(() -> target.relation(databaseId, schema, old.name()))
        .filter(it -> it.kindName().equals(old.kindName()));
  }

  /// The existing table that stands for one of this cluster's past.
  public static Optional<TableDescriptor> table(
      TableDescriptor old, CatalogSnapshot then, IdMap ids, CatalogSnapshot target) {
    return counterpart(old, then, ids.id(old.databaseId()), target, /* sameCluster= */ true)
        .map(TableDescriptor.class::cast);
  }

  /// Maps these ids of columns to those in the existing table, as far as it has the columns.
  public static Map<Integer, Integer> columnIds(
      List<Integer> wanted, TableDescriptor old, TableDescriptor present, IdMap ids) {
    Map<Integer, Integer> found = new TreeMap<>();
    for (int id : wanted) {
      column(old.column(id), old, present, ids).ifPresent(it -> found.put(id, it.id()));
    }
    return found;
  }

  /// An owned sequence comes with its table, unless OWNED BY has taken it from that table since. A
  /// copy would then give the values of the original once more.
  private static boolean hasOutlivedOwner(
      SequenceDescriptor old, Relation present, CatalogSnapshot source) {
    return present instanceof SequenceDescriptor it
        && it.id() == old.id()
        && it.ownerTableId() != old.ownerTableId()
        && !source
            .table(old.ownerTableId())
            .orElseThrow()
            .column(old.ownerColumnId())
            .filling()
            .isIdentity();
  }

  /// Finds a relation by id, and again by name, because only that lookup makes the restore conflict
  /// with DDL on the relation.
  static Optional<Relation> reliedOn(long id, CatalogSnapshot catalog) {
    return catalog
        .relation(id)
        .flatMap(it ->
            catalog.relation(
                it.databaseId(), catalog.schema(it.schemaId()).orElseThrow().name(), it.name()));
  }

  void requireUsable(KnownRoles roles) {
    for (long id : live.keySet()) {
      roles.requireTrustedOwner(selection.source().relation(id).orElseThrow(), present(id));
    }
  }

  private Relation present(long oldId) {
    Relation old = selection.source().relation(oldId).orElseThrow();
    return reliedOn(ids.id(oldId), target)
        .orElseThrow(() -> Restoration.gone(SqlState.UNDEFINED_OBJECT, old.kindName(), old.name()));
  }

  /// Gives a descriptor of the source the ids that columns of existing tables have now.
  ///
  /// @throws SqlException 42704 if a column or a key is gone or has another type
  Descriptor adapted(Descriptor descriptor) {
    if (live.isEmpty() || !(descriptor instanceof Relation relation)) {
      return descriptor;
    }
    Relation user =
        Definition.rewritten(
            relation, it -> StoredText.replace(it.text(), name -> adapted(name, relation)));
    if (user instanceof SequenceDescriptor sequence && live.containsKey(sequence.ownerTableId())) {
      Relation table = present(sequence.ownerTableId());
      if (!table.owner().isSame(sequence.owner(), target)) {
        throw differs(user, table, "another owner");
      }
      return sequence.ownedBy(
          sequence.ownerTableId(),
          columnId(user, sequence.ownerTableId(), sequence.ownerColumnId()));
    }
    if (user instanceof TypeDescriptor type) {
      type.type().rowTypeTables().stream()
          .filter(live::containsKey)
          .forEach(id -> requireSameFields(type, id));
    }
    if (!(user instanceof TableDescriptor table)) {
      return user;
    }
    table.rowTypeTables().stream()
        .filter(live::containsKey)
        .forEach(id -> requireSameFields(table, id));
    return table.withForeignKeys(
        Each.map(
            table.foreignKeys(),
            it -> live.containsKey(it.referencedTableId()) ? adapted(it, table) : it));
  }

  private String adapted(String name, Relation user) {
    return StoredText.references(name).stream()
        .filter(it -> it.columnId() != 0 && live.containsKey(it.objectId()))
        .map(it -> StoredText.column(it.objectId(), columnId(user, it.objectId(), it.columnId())))
        .findFirst()
        .orElse(name);
  }

  private ForeignKey adapted(ForeignKey key, TableDescriptor table) {
    ForeignKey bound =
        key.withColumns(id -> id, id -> columnId(table, key.referencedTableId(), id));
    TableDescriptor parent = (TableDescriptor) present(key.referencedTableId());
    if (!Each.any(parent.allIndexes(), it -> it.state().isPublic() && bound.canUse(it))) {
      throw differs(table, parent, "no unique key for foreign key \"" + key.name() + "\"");
    }
    return bound;
  }

  private void requireSameFields(Relation user, long tableId) {
    TableDescriptor old = selection.source().table(tableId).orElseThrow();
    TableDescriptor present = (TableDescriptor) present(tableId);
    Function<TableDescriptor, List<List<Object>>> fields =
        table -> Each.map(table.visibleColumns(), it -> List.of(it.name(), it.type().catalogOid()));
    if (!old.name().equals(present.name())
        || !fields.apply(old).equals(fields.apply(present))
        || !RestoredCollations.areSame(
            TableRowTypes.rowType(old), TableRowTypes.rowType(present))) {
      throw differs(user, present, "another row type");
    }
  }

  private int columnId(Relation user, long tableId, int columnId) {
    TableDescriptor old = selection.source().table(tableId).orElseThrow();
    TableDescriptor present = (TableDescriptor) present(tableId);
    ColumnDescriptor wanted = old.column(columnId);
    return column(wanted, old, present, ids)
        .orElseThrow(() ->
            differs(
                user,
                present,
                "no column \"" + wanted.name() + "\" of type " + wanted.type().sqlName()))
        .id();
  }

  /// The column of an existing table that stands for one of the source.
  static Optional<ColumnDescriptor> column(
      ColumnDescriptor wanted, TableDescriptor old, TableDescriptor present, IdMap ids) {
    SqlType type = wanted.type();
    return present
        .findColumn(wanted.id())
        .filter(it -> present.id() == old.id() && it.state().isPublic())
        .or(() -> present.column(wanted.name()).filter(it -> it.state().isPublic()))
        .filter(it ->
            it.type().catalogOid() == ids.id(type.catalogOid())
                || areInterchangeable(it.type(), type));
  }

  private static boolean areInterchangeable(SqlType one, SqlType other) {
    return one.user() == null
        && other.user() == null
        && !one.isArray()
        && ((one.kind().isInteger() && other.kind().isInteger())
            || KeyComparison.areAlike(Recollation.REFRESH.of(one), Recollation.REFRESH.of(other)));
  }

  private SqlException differs(Relation user, Relation present, String difference) {
    return new SqlException(
            SqlState.UNDEFINED_OBJECT,
            "%s needs %s, which now has %s"
                .formatted(
                    Selection.describe(user, selection.source()),
                    Selection.describe(present, target),
                    difference))
        .withHint("Restore both into another database, or use a skip_missing option.");
  }
}
