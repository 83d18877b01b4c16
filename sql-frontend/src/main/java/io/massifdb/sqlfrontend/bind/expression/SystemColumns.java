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
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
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

/// Binds `tableoid`, `ctid` and `xmin` (ADR 0158). Earlier releases let columns have these names,
/// so a column of a table wins.
public final class SystemColumns {
  private static final Set<String> NAMES =
      Set.of("tableoid", "ctid", "xmin", "xmax", "cmin", "cmax", StoredText.ROW_NUMBER);

  private static final Function OWN_STAMP =
      new Function(
          "own_xmin",
          List.of(),
          0,
          SqlType.XID,
          Function.Kind.SCALAR,
          false,
          Set.of(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
          (Function.Scalar) (_, site) -> site.context().rowStamp());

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

  /// Returns `xmin` of the rows that the transaction writes.
  public static RexNode ownStamp(Binding binding) {
    return binding.call(SqlType.XID, new ResolvedOperator(OWN_STAMP), List.of());
  }

  /// Whether the name is that of a system column that describes one version of a row.
  static boolean isVersioning(String name) {
    return NAMES.contains(name) && !name.equals("tableoid");
  }

  static boolean includes(Expr.ColumnRef name) {
    return NAMES.contains(name.parts().getLast());
  }

  /// Returns the table that a bare name means, if no column has the name.
  @Nullable RangeEntry owner() {
    for (Scope around = scope; around != null; around = around.parent()) {
      RangeEntry table = ownerIn(around);
      if (table != null) {
        return table;
      }
    }
    return null;
  }

  /// Returns the table whose system column hides a column that the bare name has found, or null. A
  /// query that selects `ctid` has such a column, and comparing that with itself would match all
  /// rows.
  @Nullable RangeEntry ownerInsteadOf(Attribute column, Value value) {
    TypeKind kind = value.type().kind();
    if (!(word.equals("ctid") && kind == TypeKind.TID)
        && !(word.equals("xmin") && kind == TypeKind.XID)) {
      return null;
    }
    for (Scope around = scope; around != null; around = around.parent()) {
      RangeEntry table = ownerIn(around);
      boolean hasTable =
          table != null && table.table() != null && !table.attributes().contains(column);
      if (around.names().columns().contains(column)) {
        if (hasTable) {
          throw ColumnNames.ambiguous(name);
        }
        return null;
      }
      if (hasTable) {
        return table;
      }
    }
    return null;
  }

  private @Nullable RangeEntry ownerIn(Scope around) {
    List<RangeEntry> tables = Each.filter(around.names().entries(), SystemColumns::hasThem);
    if (tables.size() > 1) {
      throw ColumnNames.ambiguous(name);
    }
    return tables.isEmpty() ? null : tables.getFirst();
  }

  static boolean hasThem(RangeEntry entry) {
    TableDescriptor table = entry.table();
    return entry.relation() != null && !(table != null && table.isView());
  }

  Value of(RangeEntry entry) {
    RangeEntry.Stored relation = requireNonNull(entry.relation());
    TableDescriptor table = relation.table();
    binding.resolutions().noteEntry(name, entry);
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
      throw unsupported("of a system table or a sequence");
    }
    switch (scope.clause()) {
      case CHECK, GENERATED, INDEX, INDEX_PREDICATE, POLICY, TRIGGER_WHEN, TTL ->
          throw unsupported("in the definition of a table");
      default -> binding.resolutions().noteFeature(FormatFeature.POSTGRESQL_18);
    }
    return Value.of(
        switch (word) {
          case "ctid" -> ctid(entry, table, stamp(relation));
          case "xmin" -> xmin(relation);
          default -> throw unsupported("here");
        });
  }

  private RexNode tableOid(RangeEntry entry, RangeEntry.Stored relation) {
    TableDescriptor table = relation.table();
    if (table != null && table.isPartitioned()) {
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
    return binding.call(
        RowAddress.TYPE,
        new ResolvedOperator(new RowAddress(Each.map(key, ColumnDescriptor::type)).function()),
        operands);
  }

  /// A row must have the same `ctid` whether it is read through its partition or through a parent.
  private List<ColumnDescriptor> storageKey(TableDescriptor table) {
    List<List<String>> keys =
        table.isPartitioned()
            ? PartitionTree.leaves(binding.context().catalog(), table).stream()
                .map(PartitionTree::keyNames)
                .distinct()
                .toList()
            : List.of();
    if (keys.size() > 1) {
      throw unsupported("of a table whose partitions are stored by different keys");
    }
    return keys.isEmpty()
        ? Each.map(table.primary().columnIds(), table::column)
        : Each.map(keys.getFirst(), it -> table.column(it).orElseThrow());
  }

  private RexNode stamp(RangeEntry.Stored relation) {
    Supplier<RexNode> stamp = relation.stamp();
    if (stamp == null) {
      throw unsupported("here");
    }
    return stamp.get();
  }

  private RexNode xmin(RangeEntry.Stored relation) {
    if (binding.systemColumns().namesTransactionId()) {
      throw unsupported("beside the id of a transaction")
          .withHint("xmin tells the versions of a row apart, but is not a transaction's id.");
    }
    return stamp(relation);
  }

  private SqlException unsupported(String where) {
    return Errors.at(
        name.position(),
        SqlState.FEATURE_NOT_SUPPORTED,
        "system column \"" + word + "\" is not supported " + where);
  }
}
