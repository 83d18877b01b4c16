package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.system.RowAddress;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds `tableoid`, `ctid` and `xmin` (ADR 0169). No new column may have such a name, and one that
/// a stored table has wins.
public final class SystemColumns {
  private static final Set<String> NAMES =
      Set.of("tableoid", "ctid", "xmin", "xmax", "cmin", "cmax", StoredText.ROW_NUMBER);

  private static final Function OWN_STAMP =
      new Function(
          "own_stamp",
          List.of(),
          0,
          SqlType.INT8,
          Function.Kind.SCALAR,
          false,
          Set.of(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
          (Function.Scalar) (_, site) -> site.context().rowStamp());

  static final Function XMIN = ofStamp("xmin");
  static final Function XMAX = ofStamp("xmax");

  private final Scope scope;
  private final Binding binding;
  private final Expr.ColumnRef name;
  private final String word;

  SystemColumns(Expr.ColumnRef name, Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.name = name;
    this.word = name.parts().getLast();
  }

  private static Function ofStamp(String name) {
    return new Function(
        name,
        List.of(SqlType.INT8),
        0,
        SqlType.XID,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STRICT, Function.Flag.GATEWAY_ONLY),
        (Function.Scalar) (stamp, _) -> RowStamps.xmin((Long) requireNonNull(stamp[0])));
  }

  /// Returns the stamp of the rows that the statement writes.
  public static RexNode ownStamp(Binding binding) {
    return binding.call(SqlType.INT8, new ResolvedOperator(OWN_STAMP), List.of());
  }

  /// Returns `xmax` of the rows that the statement deletes or replaces.
  public static RexNode ownXmax(Binding binding) {
    binding.systemColumns().noteXmax();
    return binding.call(SqlType.XID, new ResolvedOperator(XMAX), List.of(ownStamp(binding)));
  }

  /// Refuses the name for a new column of a table.
  public static void requireOtherName(String column) {
    if (NAMES.contains(column)) {
      throw new SqlException(
          SqlState.DUPLICATE_COLUMN,
          "column name \"" + column + "\" conflicts with a system column name");
    }
  }

  /// Whether the name is that of a system column that describes one version of a row.
  static boolean isVersioning(String name) {
    return NAMES.contains(name) && !name.equals("tableoid");
  }

  static boolean includes(Expr.ColumnRef name) {
    return NAMES.contains(name.parts().getLast());
  }

  /// Whether a bare name finds a system column in this FROM clause.
  public static boolean isAmong(Namespace names, Expr.ColumnRef name) {
    return includes(name) && Each.any(names.unjoined(), SystemColumns::hasThem);
  }

  /// Returns the table whose system column a bare name means, or null. As in PostgreSQL, that
  /// column hides those of outer queries, and competes with those of its own query.
  @Nullable RangeEntry owner() {
    for (Scope around = scope; around != null; around = around.parent()) {
      Namespace names = around.names();
      List<RangeEntry> tables = Each.filter(names.unjoined(), SystemColumns::hasThem);
      if (Each.any(tables, it -> !names.find(it.attributes(), word).isEmpty())) {
        return null;
      }
      int columns = names.isLastResort() ? 0 : names.find(names.columns(), word).size();
      if (!tables.isEmpty() && tables.size() + columns > 1) {
        throw ColumnNames.ambiguous(name);
      }
      if (tables.size() + columns > 0) {
        return tables.isEmpty() ? null : tables.getFirst();
      }
    }
    return null;
  }

  static boolean hasThem(RangeEntry entry) {
    RangeEntry.Stored relation = entry.relation();
    TableDescriptor table = entry.table();
    return relation != null
        && !(table != null ? table.isView() : requireNonNull(relation.system()).view());
  }

  Value of(RangeEntry entry) {
    RangeEntry.Stored relation = requireNonNull(entry.relation());
    TableDescriptor table = relation.table();
    binding.resolutions().noteEntry(name, entry);
    if (scope.clause() == Clause.COPY_WHERE) {
      throw new SqlException(
              SqlState.INVALID_COLUMN_REFERENCE,
              "system columns are not supported in COPY FROM WHERE conditions")
          .withDetail("Column \"" + word + "\" is a system column.");
    }
    if (table != null) {
      // Privileges cannot be granted on a system column alone.
      relation.access().reads(table, 0);
    }
    if (word.equals(StoredText.ROW_NUMBER)) {
      return Value.of(read(entry, requireNonNull(table), storageKey(table).getFirst()));
    }
    if (word.equals("tableoid")) {
      return Value.of(tableOid(entry, relation));
    }
    if (table == null) {
      throw unsupported("of a system table or a sequence", "Compare the row's other columns.");
    }
    switch (scope.clause()) {
      case CHECK, GENERATED, INDEX, INDEX_PREDICATE, POLICY, TRIGGER_WHEN, TTL ->
          throw unsupported("in the definition of a table", "Use a column of the table.");
      default -> {}
    }
    return Value.of(
        switch (word) {
          case "ctid" -> ctid(entry, table, stamp(relation));
          case "xmin" ->
              binding.call(SqlType.XID, new ResolvedOperator(XMIN), List.of(stamp(relation)));
          default ->
              throw unsupported(
                  "here", "Rows have tableoid, ctid and xmin, and RETURNING also has xmax.");
        });
  }

  private RexNode tableOid(RangeEntry entry, RangeEntry.Stored relation) {
    TableDescriptor table = relation.table();
    if (table != null && table.hasLeaves()) {
      return read(entry, table, table.column(Partitioning.TABLE_OID).orElseThrow());
    }
    // Calcite's rules compute with literals and casts of them, and know nothing of our types.
    RexNode oid =
        binding.call(
            SqlType.OID, Operators.ASSIGN, List.of(binding.integer(relation.oid(), SqlType.INT8)));
    return new ColumnNames(scope).orNull(oid, entry, name.position());
  }

  private RexNode read(RangeEntry entry, TableDescriptor table, ColumnDescriptor column) {
    Column read = entry.columns().get(table.publicColumns().indexOf(column));
    return read.read(name.position());
  }

  private RexNode ctid(RangeEntry entry, TableDescriptor table, RexNode stamp) {
    List<ColumnDescriptor> key = storageKey(table);
    binding.systemColumns().noteCtid();
    List<RexNode> operands = new ArrayList<>(Each.map(key, it -> read(entry, table, it)));
    operands.add(stamp);
    operands.add(tableOid(entry, requireNonNull(entry.relation())));
    List<TableDescriptor> leaves =
        table.hasLeaves()
            ? PartitionTree.leaves(binding.context().catalog(), table)
            : List.of(table);
    RowAddress address =
        new RowAddress(
            Each.map(key, ColumnDescriptor::type),
            key.size() == 1 && key.getFirst().hidden(),
            Set.copyOf(Each.map(leaves, TableDescriptor::id)));
    return binding.call(RowAddress.TYPE, new ResolvedOperator(address.function()), operands);
  }

  /// A row must have the same `ctid` whether it is read through its partition or through a parent.
  private List<ColumnDescriptor> storageKey(TableDescriptor table) {
    List<List<String>> keys =
        table.hasLeaves()
            ? PartitionTree.leaves(binding.context().catalog(), table).stream()
                .map(leaf -> PartitionTree.keyNames(table, leaf))
                .distinct()
                .toList()
            : List.of();
    if (keys.size() > 1) {
      throw unsupported(
          table.isPartitioned()
              ? "of a table whose partitions are stored by different keys"
              : "of a table whose children are stored by different keys",
          table.isPartitioned() ? "Query each partition." : "Query each table with ONLY.");
    }
    return keys.isEmpty()
        ? Each.map(table.primary().columnIds(), table::column)
        : Each.map(keys.getFirst(), it -> table.column(it).orElseThrow());
  }

  private RexNode stamp(RangeEntry.Stored relation) {
    Supplier<RexNode> stamp = relation.stamp();
    if (stamp == null) {
      throw unsupported("here", "Read it from the table, or from the rows of RETURNING.");
    }
    return stamp.get();
  }

  private SqlException unsupported(String where, String hint) {
    return Errors.at(
            name.position(),
            SqlState.FEATURE_NOT_SUPPORTED,
            "system column \"" + word + "\" is not supported " + where)
        .withHint(hint);
  }
}
