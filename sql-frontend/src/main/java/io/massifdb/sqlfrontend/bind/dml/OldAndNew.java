package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.bind.query.Output;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.VirtualValue;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.ReturningClause;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// The names `old` and `new` of RETURNING, and the aliases that it may give them. They read the
/// target as its own name does, so they need the same privileges.
final class OldAndNew {
  private final ReturningClause clause;
  private final DmlTarget target;
  private final DmlTarget.Row written;
  private final Scope scope;
  private final Binding binding;
  private final List<RangeEntry> aliased = new ArrayList<>();
  private final List<RangeEntry> implied = new ArrayList<>();
  private final FromItem.@Nullable Table oldItem;
  private final FromItem.@Nullable Table newItem;

  /// The values of the columns that follow from the written row, and that no plan supplies.
  private final Map<Column, RexNode> derived = new HashMap<>();

  OldAndNew(
      ReturningClause clause,
      RowVersion before,
      RowVersion after,
      DmlTarget target,
      DmlTarget.Row written,
      Scope scope) {
    this.clause = clause;
    this.target = target;
    this.written = written;
    this.scope = scope;
    this.binding = scope.binding();
    this.oldItem = define("old", clause.oldAlias(), before);
    this.newItem = define("new", clause.newAlias(), after);
  }

  /// Returns the scope of RETURNING. A table that is called `old` or `new` hides that row.
  ///
  /// @param tables the target and the statement's other tables
  Scope scope(Namespace tables) {
    Namespace names =
        aliased.stream().map(OldAndNew::qualifiedOnly).reduce(tables, Namespace::plus);
    if (implied.isEmpty()) {
      return scope.seeing(names);
    }
    Namespace rows =
        implied.stream().map(OldAndNew::qualifiedOnly).reduce(Namespace.EMPTY, Namespace::beside);
    return scope.seeing(rows).defining(Map.of()).seeing(names);
  }

  private static Namespace qualifiedOnly(RangeEntry entry) {
    return Namespace.of(entry).withColumns(List.of());
  }

  /// Returns the outputs over columns that the plan supplies, and tells the deparser what they use.
  List<Output> complete(List<Output> outputs) {
    binding
        .resolutions()
        .noteReturnedRows(
            clause,
            new Resolutions.ReturnedRows(
                ifUsed(oldItem, clause.oldAlias()), ifUsed(newItem, clause.newAlias())));
    if (derived.isEmpty()) {
      return outputs;
    }
    ColumnRewriter derivation =
        new ColumnRewriter() {
          @Override
          public RexNode visitCall(RexCall call) {
            return call.getOperator() instanceof VirtualValue virtual
                    && derived.containsKey(virtual.anchor())
                ? call.getOperands().getLast().accept(this)
                : super.visitCall(call);
          }

          @Override
          protected RexNode replace(RexCall node, Column.Reference reference) {
            return derived.getOrDefault(reference.column(), node);
          }
        };
    return Each.map(
        outputs,
        it ->
            new Output(it.name(), it.value().as(it.value().rex().accept(derivation)), it.origin()));
  }

  private @Nullable FromItem ifUsed(@Nullable FromItem item, @Nullable SqlIdentifier alias) {
    return item != null && (alias != null || binding.resolutions().isRead(item)) ? item : null;
  }

  /// Returns the item that stands for the row, or null if RETURNING cannot mean it.
  private FromItem.@Nullable Table define(
      String word, @Nullable SqlIdentifier alias, RowVersion version) {
    if (alias == null && !mentions(word)) {
      return null;
    }
    String name = alias == null ? word : alias.getSimple();
    FromItem.Table item =
        new FromItem.Table(List.of(word), new FromItem.Alias(name, List.of(), List.of()), 0);
    RowVersion.Found found =
        switch (version) {
          case RowVersion.Written _ -> new RowVersion.Found(written, null);
          case RowVersion.WrittenIf(RexNode condition) -> copyOfWritten(condition);
          case RowVersion.Found it -> it;
        };
    RangeEntry row = found.row().entry();
    Column marker = found.marker();
    RangeEntry entry =
        new RangeEntry(
            name,
            item,
            Each.map(row.attributes(), it -> orNull(it, marker).named(it.name(), item)),
            row.columns(),
            version instanceof RowVersion.WrittenIf(RexNode condition)
                ? requireNonNull(row.relation())
                    .withStamp(() -> onlyIf(condition, SystemColumns.ownStamp(binding)))
                : row.relation(),
            false,
            marker);
    binding.resolutions().noteEntry(item, entry);
    (alias == null ? implied : aliased).add(entry);
    return item;
  }

  private boolean mentions(String name) {
    return Each.any(
        clause.targets(),
        it ->
            Trees.any(
                it.value(),
                node ->
                    node instanceof Expr.ColumnRef column
                        ? column.parts().getFirst().equals(name)
                        : node instanceof Expr.Star star && star.qualifier().contains(name)));
  }

  private RowVersion.Found copyOfWritten(@Nullable RexNode condition) {
    DmlTarget.Row copy = target.input(scope);
    List<Column> columns = copy.rows().columns();
    for (int i = 0; i < columns.size(); i++) {
      columns.get(i).pad();
      derived.put(columns.get(i), onlyIf(condition, written.rows().columns().get(i).read()));
    }
    Column marker = scope.column("present", binding.types().type(SqlType.BOOLEAN, true));
    derived.put(marker, onlyIf(condition, binding.rex().makeLiteral(true)));
    return new RowVersion.Found(copy, marker);
  }

  /// A view's expression may have a value though all columns below it are NULL.
  private Attribute orNull(Attribute column, @Nullable Column marker) {
    if (marker == null) {
      return column;
    }
    return new Attribute(
        column.name(),
        column.item(),
        column.origin(),
        column.inStar(),
        position -> {
          RexNode value = column.read(position);
          return Column.referenceIn(value) != null
              ? value
              : onlyIf(binding.test(SqlStdOperatorTable.IS_NOT_NULL, marker.read()), value);
        });
  }

  /// @param condition null if it is never true
  private RexNode onlyIf(@Nullable RexNode condition, RexNode value) {
    SqlType type = TypeFactory.sqlType(value.getType());
    return condition == null
        ? binding.nullOf(type)
        : binding.call(
            type, SqlStdOperatorTable.CASE, List.of(condition, value, binding.nullOf(type)));
  }
}
