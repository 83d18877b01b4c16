package io.massifdb.changefeed.subscription.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.changefeed.subscription.apply.Message.Value;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A local table with the statements that write the publisher's changes to it. It is valid for one
/// catalog and one description of the publisher's table. Places are those of the publisher's
/// columns.
final class Target {
  private static final int PLANS_MAX = 32;
  private static final int SHOWN_CHARACTERS_MAX = 64;

  /// Two values of these types are equal only if their texts are.
  private static final Set<TypeKind> EXACT =
      Set.of(
          TypeKind.BOOLEAN,
          TypeKind.INT2,
          TypeKind.INT4,
          TypeKind.INT8,
          TypeKind.UUID,
          TypeKind.DATE,
          TypeKind.TIMESTAMP,
          TypeKind.TIMESTAMPTZ,
          TypeKind.BYTEA);

  private final ReplicaWrites writes;
  private final Message.Relation relation;
  private final TableDescriptor table;
  private final String name;
  private final List<ColumnDescriptor> columns;
  private final List<SqlType> types;
  private final List<Integer> identity;
  private final List<Integer> key;
  private final List<ColumnDescriptor> storageKey;
  private final Set<Integer> indexed = new HashSet<>();
  private final boolean firesTriggers;
  private final Map<String, PlannedStatement> plans = new HashMap<>();

  Target(ReplicaWrites writes, Message.Relation relation, TableDescriptor table) {
    CatalogSnapshot catalog = writes.catalog();
    this.writes = writes;
    this.relation = relation;
    this.table = table;
    this.name = Names.qualified(table, catalog);
    this.columns =
        Targets.columns(
            table, relation.schema(), Each.map(relation.columns(), Message.Column::name));
    this.types = Each.map(columns, it -> it.type().withoutModifiers());
    this.identity =
        Each.filter(places(), at -> relation.full() || relation.columns().get(at).key());
    List<TableDescriptor> tree = PartitionTree.subtree(catalog, table);
    this.key = keyOf(table, Each.filter(tree, it -> !it.isPartitioned()));
    this.storageKey = Each.map(PartitionTree.rowKey(catalog, table), table::column);
    for (IndexDescriptor index : table.publicIndexes()) {
      if (index.method() == null) {
        indexed.addAll(index.columnIds());
      }
    }
    this.firesTriggers =
        Each.any(
            tree,
            it -> Each.any(it.triggers().list(), t -> t.forEachRow() && t.mode().firesIn(true)));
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

  /// Returns the columns of a unique index by which the publisher's identity finds one row. A
  /// deferrable key does not count, since rows may share its value within a transaction.
  private List<Integer> keyOf(TableDescriptor of) {
    List<String> names = Each.map(columns, ColumnDescriptor::name);
    for (IndexDescriptor index : of.allIndexes()) {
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

  boolean firesTriggers() {
    return firesTriggers;
  }

  boolean hasKey() {
    return !key.isEmpty();
  }

  List<Value> keyOf(List<Value> row) {
    return Each.map(key, row::get);
  }

  /// Whether an UPDATE gives its row another key.
  boolean movesKey(List<Value> before, List<Value> after) {
    return Each.any(
        key, at -> !after.get(at).isUnchanged() && !after.get(at).equals(before.get(at)));
  }

  // ---- many rows, found by their keys

  void insert(List<List<Value>> rows) {
    if (columns.isEmpty()) {
      String defaults = "INSERT INTO " + name + " DEFAULT VALUES";
      rows.forEach(_ -> write(defaults, List.of(SqlType.BOOLEAN), List.of()));
      return;
    }
    List<String> names = Each.map(columns, it -> Names.quoted(it.name()));
    String sql =
        "INSERT INTO %s (%s) SELECT * FROM %s"
            .formatted(name, String.join(", ", names), ReplicaWrites.ROWS);
    List<Integer> all = places();
    var _ = write(sql, types, Each.map(rows, row -> datums(row, all).toArray()));
  }

  /// Writes rows whose keys stay. Returns whether it has found each of them.
  boolean update(List<Change> changes) {
    Map<List<Integer>, List<@Nullable Object[]>> byColumns = new LinkedHashMap<>();
    List<Integer> others = Each.filter(places(), at -> !key.contains(at));
    for (Change change : changes) {
      List<Value> before = requireNonNull(change.before());
      List<Value> after = requireNonNull(change.after());
      List<Integer> set = Each.filter(others, at -> !after.get(at).isUnchanged());
      List<@Nullable Object> row = set.isEmpty() ? datums(before, key) : datums(after, set);
      row.addAll(datums(before, key));
      byColumns
          .computeIfAbsent(set.isEmpty() ? key : set, _ -> new ArrayList<>())
          .add(row.toArray());
    }
    List<ColumnDescriptor> by = Each.map(key, columns::get);
    for (Map.Entry<List<Integer>, List<@Nullable Object[]>> alike : byColumns.entrySet()) {
      if (update(alike.getKey(), by, alike.getValue()) != alike.getValue().size()) {
        return false;
      }
    }
    return true;
  }

  /// Returns whether it has found each of the rows.
  boolean delete(List<List<Value>> rows) {
    return delete(Each.map(key, columns::get), Each.map(rows, row -> datums(row, key).toArray()))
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
    List<ColumnDescriptor> by = hasKey() ? Each.map(key, columns::get) : storageKey;
    @Nullable Object[] found = hasKey() ? datums(before, key).toArray() : search(before);
    if (found == null) {
      return false;
    }
    List<Integer> set =
        after == null ? List.of() : Each.filter(places(), at -> !after.get(at).isUnchanged());
    if (after != null && set.isEmpty()) {
      return true;
    }
    List<@Nullable Object> row = after == null ? new ArrayList<>() : datums(after, set);
    Collections.addAll(row, found);
    List<@Nullable Object[]> rows = Collections.singletonList(row.toArray());
    long count = after == null ? delete(by, rows) : update(set, by, rows);
    if (count > 1) {
      throw new SqlException(
          SqlState.CARDINALITY_VIOLATION,
          "several rows of relation \"" + relation.qualified() + "\" have the key of a change",
          describeKey(before),
          null);
    }
    return count == 1;
  }

  /// Returns the storage key of one row that has these values, or null. Values are compared by
  /// their texts, since some types have no equality, and others call different values equal.
  private @Nullable Object @Nullable [] search(List<Value> before) {
    if (!relation.full() && (identity.isEmpty() || !hasDeferrableKey())) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "logical replication target relation \"%s\" has no unique key within the replica identity"
                  .formatted(relation.qualified())
              + " of the published relation, which does not have REPLICA IDENTITY FULL");
    }
    List<String> conditions = new ArrayList<>(List.of("true"));
    List<SqlType> given = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    EvaluationContext evaluation = writes.evaluation();
    for (int at : identity) {
      ColumnDescriptor column = columns.get(at);
      String own = reference(column);
      if (before.get(at).isNull()) {
        conditions.add(own + "::text IS NULL"); // a composite of NULLs is not NULL as a text
      } else if (!before.get(at).isUnchanged()) {
        values.add(datum(before.get(at), at, column.type(), evaluation));
        given.add(types.get(at));
        String parameter = "$" + values.size();
        boolean exact = EXACT.contains(column.type().kind());
        if (exact || indexed.contains(column.id())) {
          conditions.add(own + KeyComparison.EQUALS + parameter);
        }
        if (!exact) {
          conditions.add(own + "::text COLLATE \"C\" = " + parameter + "::text");
        }
      }
    }
    return writes.firstRow(
        "SELECT %s FROM %s AS target WHERE %s LIMIT 1"
            .formatted(
                String.join(", ", Each.map(storageKey, Target::reference)),
                name,
                String.join(" AND ", conditions)),
        given,
        values);
  }

  private boolean hasDeferrableKey() {
    return Each.any(table.indexes(), IndexDescriptor::isDeferrableKey);
  }

  /// Describes the key of a row as the detail of an error does.
  String describeKey(List<Value> row) {
    List<Integer> shown = hasKey() ? key : identity;
    return "Key (%s)=(%s)."
        .formatted(
            String.join(", ", Each.map(shown, at -> columns.get(at).name())),
            String.join(", ", Each.map(shown, at -> shown(row.get(at), at))));
  }

  boolean hasIdentity() {
    return !identity.isEmpty();
  }

  private String shown(Value value, int at) {
    if (value.isNull() || value.isUnchanged()) {
      return value.isNull() ? "null" : "unchanged";
    }
    SqlType remote = remoteType(at);
    String text =
        value.kind() == 't'
            ? new String(value.bytes(), UTF_8)
            : remote == null
                ? "\\x" + HexFormat.of().formatHex(value.bytes())
                : TextFormat.format(
                    BinaryFormat.decode(value.bytes(), remote), remote, writes.evaluation());
    return text.length() > SHOWN_CHARACTERS_MAX
        ? text.substring(0, SHOWN_CHARACTERS_MAX) + "..."
        : text;
  }

  // ---- statements

  /// Each row has the new values, and then those of `by`.
  private long update(List<Integer> set, List<ColumnDescriptor> by, List<@Nullable Object[]> rows) {
    List<String> assignments = new ArrayList<>();
    List<SqlType> given = new ArrayList<>();
    for (int at : set) {
      assignments.add(Names.quoted(columns.get(at).name()) + " = received.v" + given.size());
      given.add(types.get(at));
    }
    String condition = match(by, given, rows.getFirst());
    return write(
        "UPDATE %s AS target SET %s FROM %s WHERE %s"
            .formatted(name, String.join(", ", assignments), ReplicaWrites.ROWS, condition),
        given,
        rows);
  }

  private long delete(List<ColumnDescriptor> by, List<@Nullable Object[]> rows) {
    List<SqlType> given = new ArrayList<>();
    String condition = match(by, given, rows.getFirst());
    return write(
        "DELETE FROM %s AS target USING %s WHERE %s".formatted(name, ReplicaWrites.ROWS, condition),
        given,
        rows);
  }

  /// Adds the types of the key to `given`. The storage key of a partitioned table is NULL in the
  /// columns that only other partitions use.
  private String match(List<ColumnDescriptor> by, List<SqlType> given, @Nullable Object[] row) {
    List<String> conditions = new ArrayList<>();
    for (ColumnDescriptor column : by) {
      if (hasKey() || row[given.size()] != null) {
        conditions.add(reference(column) + KeyComparison.EQUALS + "received.v" + given.size());
      }
      given.add(column.type().withoutModifiers());
    }
    return String.join(" AND ", conditions);
  }

  private static String reference(ColumnDescriptor column) {
    return "target."
        + (column.hidden() ? StoredText.column(column.id()) : Names.quoted(column.name()));
  }

  private long write(String sql, List<SqlType> given, List<@Nullable Object[]> rows) {
    if (plans.size() > PLANS_MAX) {
      plans.clear();
    }
    return writes.write(
        plans.computeIfAbsent(sql, _ -> writes.planWrite(table, sql, given)), given, rows);
  }

  // ---- values

  private List<@Nullable Object> datums(List<Value> row, List<Integer> places) {
    EvaluationContext evaluation = writes.evaluation();
    List<@Nullable Object> datums = new ArrayList<>(places.size() + key.size());
    for (int at : places) {
      datums.add(datum(row.get(at), at, types.get(at), evaluation));
    }
    return datums;
  }

  private @Nullable Object datum(Value value, int at, SqlType type, EvaluationContext evaluation) {
    if (value.isNull()) {
      return null;
    }
    if (value.isUnchanged()) {
      // PostgreSQL sends this when an UPDATE moves a row into a row filter.
      throw new SqlException(
          SqlState.DATA_EXCEPTION,
          "the publisher has not sent the value of column \"" + columns.get(at).name() + "\"",
          null,
          "Give the published table REPLICA IDENTITY FULL.");
    }
    if (value.kind() == 't') {
      return TextParser.parse(TextEncoding.UTF8.decode(value.bytes()), type, evaluation);
    }
    SqlType remote = remoteType(at);
    if (remote == null || remote.oid() == type.oid()) {
      return BinaryFormat.decode(value.bytes(), type);
    }
    // The bytes of one type may be valid for another and mean something else.
    Object sent = BinaryFormat.decode(value.bytes(), remote);
    return TextParser.parse(TextFormat.format(sent, remote, evaluation), type, evaluation);
  }

  /// Null unless the publisher's type is built in.
  private @Nullable SqlType remoteType(int at) {
    int oid = relation.columns().get(at).typeOid();
    return Integer.toUnsignedLong(oid) < 10_000 ? SqlType.fromOid(oid, -1) : null;
  }
}
