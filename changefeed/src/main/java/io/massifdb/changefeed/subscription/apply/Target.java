package io.massifdb.changefeed.subscription.apply;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.changefeed.subscription.apply.Message.Value;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites.Write;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A local table with the statements that write the publisher's changes to it. It is valid for one
/// catalog and one description of the publisher's table. Places are those of the publisher's
/// columns. All methods but [#keyOf] may run code of the table's owner, as whom they must be
/// called.
final class Target {
  private static final int PLANS_MAX = 32;

  /// What can tell whether the table's changes are written in the stream's order.
  enum Observer {
    /// Nothing but the table's own rows.
    NONE,
    /// A default draws from a sequence, which other tables may share.
    SEQUENCE,
    /// The table is published again, so a consumer sees each change.
    CONSUMER,
    /// A trigger, or a routine in a default or a check. It may read and write any table.
    CODE
  }

  private final ReplicaWrites writes;
  private final Message.Relation relation;
  private final TableDescriptor table;
  private final String name;
  private final String ownRows;
  private final List<ColumnDescriptor> columns;
  private final ReceivedValues values;
  private final LocalRows localRows;
  private final List<Integer> identity;
  private final List<Integer> key;
  private final List<KeyColumn> keyColumns;

  /// The columns by which statements find a row: those of [#key], or else the storage key.
  private final List<ColumnDescriptor> by;

  /// The ids of the table and of those that it is a partition of.
  private final List<Long> lineage;

  private final List<Trigger> triggers;
  private final Map<String, PlannedStatement> plans = new HashMap<>();
  private final Observer observer;

  Target(
      ReplicaWrites writes,
      Message.Relation relation,
      TableDescriptor table,
      Map<String, String> publisherSettings) {
    CatalogSnapshot catalog = writes.catalog();
    this.writes = writes;
    this.relation = relation;
    this.table = table;
    this.name = Names.qualified(table, catalog);
    this.ownRows = Names.ownRows(table, catalog);
    this.columns =
        Targets.columns(
            table, relation.schema(), Each.map(relation.columns(), Message.Column::name));
    this.values = new ReceivedValues(writes, relation, columns, publisherSettings);
    this.localRows = new LocalRows(writes, table);
    this.identity =
        Each.filter(places(), at -> relation.full() || relation.columns().get(at).key());
    List<TableDescriptor> tree = PartitionTree.subtree(catalog, table);
    this.key = keyOf(table, Each.filter(tree, it -> !it.isPartitioned()));
    this.keyColumns = Each.map(key, at -> KeyColumn.ascending(columns.get(at).type()));
    this.by =
        key.isEmpty()
            ? Each.map(PartitionTree.rowKey(catalog, table), table::column)
            : Each.map(key, columns::get);
    this.lineage = Each.map(PartitionTree.lineage(catalog, table), TableDescriptor::id);
    this.triggers =
        tree.stream()
            .flatMap(it -> it.triggers().list().stream())
            .filter(it -> it.forEachRow() && it.mode().firesIn(true))
            .toList();
    this.observer = observerOf(tree);
  }

  /// An INSERT evaluates all that an UPDATE does, and the defaults too.
  private Observer observerOf(List<TableDescriptor> tree) {
    Effect effect =
        triggers.isEmpty() ? writes.effectOf(insertion(columns, List.of()).plan()) : Effect.TABLES;
    if (effect == Effect.TABLES || effect == Effect.SESSION) {
      return Observer.CODE;
    }
    if (Each.any(tree, it -> !PublishedTable.of(it, writes.catalog()).isEmpty())) {
      return Observer.CONSUMER;
    }
    return effect == Effect.DRAWS ? Observer.SEQUENCE : Observer.NONE;
  }

  private List<Integer> places() {
    return IntStream.range(0, columns.size()).boxed().toList();
  }

  /// A partitioned table without a key of its own may have the same key in every partition.
  private List<Integer> keyOf(TableDescriptor root, List<TableDescriptor> leaves) {
    List<Integer> own = keyOf(root);
    Set<List<Integer>> ofLeaves = Set.copyOf(Each.map(leaves, this::keyOf));
    return own.isEmpty() && ofLeaves.size() == 1 && !relation.full()
        ? ofLeaves.iterator().next()
        : own;
  }

  /// Returns the columns of a unique index by which the publisher's identity finds one row. As in
  /// PostgreSQL, the local replica identity comes first, and then the primary key. A deferrable key
  /// does not count, since rows may share its value within a transaction.
  private List<Integer> keyOf(TableDescriptor of) {
    List<String> names = Each.map(columns, ColumnDescriptor::name);
    String preferred = of.properties().replication().indexName();
    List<IndexDescriptor> indexes = new ArrayList<>(of.allIndexes());
    indexes.sort(
        Comparator.comparingInt(it -> it.name().equals(preferred) ? 0 : it.primaryKey() ? 1 : 2));
    for (IndexDescriptor index : indexes) {
      if (index.unique()
          && index.state().isPublic()
          && index.predicateSql() == null
          && !index.isDeferrableKey()) {
        List<ColumnDescriptor> parts =
            Each.map(HashSharding.columns(of, index), it -> of.column(it.columnId()));
        List<Integer> found = Each.map(parts, it -> it.hidden() ? -1 : names.indexOf(it.name()));
        if (!Each.any(parts, ColumnDescriptor::nullable) && identity.containsAll(found)) {
          return found;
        }
      }
    }
    return List.of();
  }

  TableDescriptor table() {
    return table;
  }

  Observer observer() {
    return observer;
  }

  /// Whether the order between the changes of the two can be observed, also by a row that both
  /// write.
  boolean isOrderedWith(Target other) {
    return observer == Observer.CODE
        || other.observer == Observer.CODE
        || (observer != Observer.NONE && other.observer != Observer.NONE)
        || lineage.contains(other.table.id())
        || other.lineage.contains(table.id());
  }

  /// Whether a trigger may have kept a row of the publisher out of the table, or changed it.
  boolean filtersRows() {
    return firesBefore(Trigger.Event.INSERT) || firesBefore(Trigger.Event.UPDATE);
  }

  private boolean firesBefore(Trigger.Event event) {
    return Each.any(
        triggers, it -> it.time() == Trigger.Time.BEFORE && it.events().contains(event));
  }

  boolean hasKey() {
    return !key.isEmpty();
  }

  /// Returns bytes that are the same for all of the publisher's keys that find one local row.
  ByteBuffer keyOf(List<Value> row) {
    // Reading a composite value runs the checks of its domains.
    List<@Nullable Object> datums =
        Each.any(keyColumns, it -> it.type().hasDomainParts())
            ? writes.asOwnerOf(table, () -> values.datums(row, key))
            : values.datums(row, key);
    return ByteBuffer.wrap(KeyCodec.encode(StorageId.ungrouped(0), 0, keyColumns, datums));
  }

  /// Whether an UPDATE gives its row another key.
  boolean movesKey(List<Value> before, List<Value> after) {
    return Each.any(
        key, at -> !after.get(at).isUnchanged() && !after.get(at).equals(before.get(at)));
  }

  // ---- many rows, found by their keys

  void insert(List<List<Value>> rows) {
    List<Integer> all = places();
    var _ =
        writes.write(insertion(columns, Each.map(rows, row -> values.datums(row, all).toArray())));
  }

  /// Writes rows whose keys stay. Returns whether it has found each of them.
  boolean update(List<Change> changes) {
    Map<List<Integer>, List<@Nullable Object[]>> byColumns = new LinkedHashMap<>();
    // The local row may spell its key differently, if the local type calls more values equal.
    List<Integer> others =
        Each.filter(
            places(),
            at ->
                !key.contains(at)
                    || !(values.hasOwnType(at) || KeyCodec.isExact(columns.get(at).type())));
    for (Change change : changes) {
      List<Value> before = requireNonNull(change.before());
      List<Value> after = requireNonNull(change.after());
      List<Integer> set = sent(after, others);
      List<@Nullable Object> row =
          set.isEmpty() ? values.datums(before, key) : values.datums(after, set);
      row.addAll(values.datums(before, key));
      byColumns
          .computeIfAbsent(set.isEmpty() ? key : set, _ -> new ArrayList<>())
          .add(row.toArray());
    }
    for (Map.Entry<List<Integer>, List<@Nullable Object[]>> alike : byColumns.entrySet()) {
      if (writes.write(updating(alike.getKey(), alike.getValue())) != alike.getValue().size()) {
        return false;
      }
    }
    return true;
  }

  private static List<Integer> sent(List<Value> row, List<Integer> places) {
    return Each.filter(places, at -> !row.get(at).isUnchanged());
  }

  /// Returns whether it has found each of the rows.
  boolean delete(List<List<Value>> rows) {
    return writes.write(deletion(Each.map(rows, row -> values.datums(row, key).toArray())))
        == rows.size();
  }

  // ---- one row

  /// Applies one change exactly as it came. Returns false if its row is missing.
  boolean apply(Change change) {
    List<Value> before = change.before();
    List<Value> after = change.after();
    if (before == null) {
      insert(List.of(requireNonNull(after)));
      return true;
    }
    @Nullable Object[] found = hasKey() ? values.datums(before, key).toArray() : search(before);
    if (found == null || (hasKey() && Arrays.asList(found).contains(null))) {
      return false;
    }
    // If a trigger may skip the change, the count of written rows does not tell that one was found.
    boolean maySkip = filtersRows() || firesBefore(Trigger.Event.DELETE);
    LocalRows.Row old = maySkip ? localRows.read(by, found) : null;
    if (maySkip && old == null) {
      return false;
    }
    long count =
        after == null
            ? writes.write(deletion(Collections.singletonList(found)))
            : update(before, after, found, old);
    if (count > 1) {
      throw new SqlException(
          SqlState.CARDINALITY_VIOLATION,
          "several rows of relation \"" + relation.qualified() + "\" have the key of a change",
          describeKey(before),
          null);
    }
    return count == 1 || maySkip;
  }

  /// @param old the stored row, if BEFORE triggers fire
  private long update(
      List<Value> before,
      List<Value> after,
      @Nullable Object[] found,
      LocalRows.@Nullable Row old) {
    // Triggers also fire for an UPDATE that has left all values as they were.
    boolean keepsAll = sent(after, places()).isEmpty();
    List<Integer> set = keepsAll ? sent(before, identity) : sent(after, places());
    if (set.isEmpty()) {
      return 1;
    }
    List<@Nullable Object> row = values.datums(keepsAll ? before : after, set);
    if (old != null) {
      List<@Nullable Object> whole = new ArrayList<>(old.values());
      for (int i = 0; i < set.size(); i++) {
        whole.set(localRows.writable().indexOf(columns.get(set.get(i))), row.get(i));
      }
      if (localRows.isMisplaced(new LocalRows.Row(old.leafId(), whole))) {
        // PostgreSQL's subscriber moves a row without UPDATE triggers, and inserts the new row even
        // if a trigger keeps the old one.
        return writes.writeBoth(
            deletion(Collections.singletonList(found)),
            insertion(localRows.writable(), Collections.singletonList(whole.toArray())));
      }
    }
    Collections.addAll(row, found);
    return writes.write(updating(set, Collections.singletonList(row.toArray())));
  }

  /// Returns the storage key of one row that has these values, or null.
  private @Nullable Object @Nullable [] search(List<Value> before) {
    if (!relation.full() && (identity.isEmpty() || !hasSearchedKey())) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "logical replication target relation \"%s\" has no unique key within the replica identity"
                  .formatted(relation.qualified())
              + " of the published relation, which does not have REPLICA IDENTITY FULL");
    }
    List<Integer> known = sent(before, identity);
    return localRows.search(Each.map(known, columns::get), values.datums(before, known), by);
  }

  /// Such a key has no unique index, so its rows are searched for one by one.
  private boolean hasSearchedKey() {
    return Each.any(table.indexes(), it -> it.isDeferrableKey() || it.isTemporalKey());
  }

  /// Describes the key of a row as the detail of an error does.
  String describeKey(List<Value> row) {
    List<Integer> shown = hasKey() ? key : identity;
    return "Key (%s)=(%s)."
        .formatted(
            String.join(", ", Each.map(shown, at -> columns.get(at).name())),
            String.join(", ", Each.map(shown, at -> values.shown(row.get(at), at))));
  }

  boolean hasIdentity() {
    return !identity.isEmpty();
  }

  // ---- statements

  private Write insertion(List<ColumnDescriptor> into, List<@Nullable Object[]> rows) {
    if (into.isEmpty()) {
      return planned(
          "INSERT INTO " + name + " SELECT FROM " + ReplicaWrites.ROWS,
          List.of(SqlType.BOOLEAN),
          Collections.nCopies(rows.size(), new Object[] {true}));
    }
    List<String> names = Each.map(into, it -> Names.quoted(it.name()));
    return planned(
        "INSERT INTO %s (%s) SELECT * FROM %s"
            .formatted(name, String.join(", ", names), ReplicaWrites.ROWS),
        Each.map(into, it -> it.type().withoutModifiers()),
        rows);
  }

  /// Each row has the new values, and then those of [#by].
  private Write updating(List<Integer> set, List<@Nullable Object[]> rows) {
    List<String> assignments = new ArrayList<>();
    List<SqlType> given = new ArrayList<>();
    for (int at : set) {
      assignments.add(Names.quoted(columns.get(at).name()) + " = received.v" + given.size());
      given.add(columns.get(at).type().withoutModifiers());
    }
    String condition = match(given, rows.getFirst());
    return planned(
        "UPDATE %s AS target SET %s FROM %s WHERE %s"
            .formatted(ownRows, String.join(", ", assignments), ReplicaWrites.ROWS, condition),
        given,
        rows);
  }

  private Write deletion(List<@Nullable Object[]> rows) {
    List<SqlType> given = new ArrayList<>();
    String condition = match(given, rows.getFirst());
    return planned(
        "DELETE FROM %s AS target USING %s WHERE %s"
            .formatted(ownRows, ReplicaWrites.ROWS, condition),
        given,
        rows);
  }

  /// Adds the types of the key to `given`. The storage key of a partitioned table is NULL in the
  /// columns that only other partitions use.
  private String match(List<SqlType> given, @Nullable Object[] row) {
    List<String> conditions = new ArrayList<>();
    for (ColumnDescriptor column : by) {
      if (hasKey() || row[given.size()] != null) {
        conditions.add(
            LocalRows.reference(column) + KeyComparison.EQUALS + "received.v" + given.size());
      }
      given.add(column.type().withoutModifiers());
    }
    return String.join(" AND ", conditions);
  }

  private Write planned(String sql, List<SqlType> given, List<@Nullable Object[]> rows) {
    if (plans.size() > PLANS_MAX) {
      plans.clear();
    }
    return new Write(
        plans.computeIfAbsent(sql, _ -> writes.planWrite(table, sql, given)), given, rows);
  }
}
