package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.bind.scope.VirtualValue;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Makes the names of a table's row. Rows do not have virtual generated columns, so the name of one
/// stands for its expression (ADR 0155).
public final class TableEntries {
  private TableEntries() {}

  /// @param columns the table's public columns
  /// @param scope of the query level that has the row
  public static RangeEntry of(
      String name,
      @Nullable FromItem item,
      List<Column> columns,
      RangeEntry.Stored relation,
      Scope scope) {
    RangeEntry entry = RangeEntry.of(name, item, columns, relation);
    TableDescriptor table = requireNonNull(relation.table());
    if (!Each.any(table.columns(), ColumnDescriptor::isComputedOnRead)) {
      return entry;
    }
    List<Attribute> attributes = new ArrayList<>(entry.attributes());
    List<ColumnDescriptor> visible = table.visibleColumns();
    for (int place = 0; place < visible.size(); place++) {
      ColumnDescriptor column = visible.get(place);
      if (column.isComputedOnRead()) {
        attributes.add(
            place,
            new Attribute(
                column.name(),
                item,
                new Heading.Origin(table.id(), column.id()),
                true,
                new Virtual(column, entry, scope)::read));
      }
    }
    return entry.with(attributes);
  }

  /// Binds the expression when a name first reads the column.
  private static final class Virtual {
    private final ColumnDescriptor column;
    private final RangeEntry entry;
    private final RangeEntry.Stored relation;
    private final TableDescriptor table;
    private final Scope scope;
    private final Binding binding;

    /// Holds the operands of the [VirtualValue], by whether an outer join pads the row. A grouping
    /// set changes the types of columns, and must still recognize the value.
    private final Map<Boolean, List<RexNode>> bound = new HashMap<>();

    Virtual(ColumnDescriptor column, RangeEntry entry, Scope scope) {
      this.column = column;
      this.entry = entry;
      this.relation = requireNonNull(entry.relation());
      this.table = requireNonNull(relation.table());
      this.scope = scope;
      this.binding = scope.binding();
    }

    RexNode read(int position) {
      relation.access().reads(table, column.id());
      Column anchor = entry.columns().getFirst();
      List<RexNode> operands =
          bound.computeIfAbsent(
              anchor.isPadded(), _ -> List.of(anchor.read(position), value(position)));
      RexNode marked =
          binding
              .rex()
              .makeCall(
                  operands.getLast().getType(),
                  new VirtualValue(anchor, column.name(), position),
                  operands);
      return binding
          .codePointCollations()
          .noted(Value.of(marked), column.codePointCollation())
          .rex();
    }

    private RexNode value(int position) {
      if (binding.resolutions().areKept()) {
        // A definition depends on the column, not on what its expression reads today.
        return binding.nullOf(column.type());
      }
      // The privilege on the column is enough, whatever the expression reads.
      RangeEntry row =
          RangeEntry.of(
              table.name(),
              null,
              entry.columns(),
              new RangeEntry.Stored(table.id(), relation.schema(), table, AccessLog.NONE));
      Scope inside =
          new Scope(
              binding,
              null,
              scope.level(),
              Namespace.of(row),
              Map.of(),
              Clause.GENERATED,
              AccessLog.NONE);
      Value value =
          new ExpressionBinder(inside)
              .bind(SqlParser.parseExpression(requireNonNull(column.defaultSql())).node());
      RexNode assigned = new Coercion(binding).assign(value, column.type(), column.name());
      return new ColumnNames(inside).orNull(assigned, entry, position);
    }
  }
}
