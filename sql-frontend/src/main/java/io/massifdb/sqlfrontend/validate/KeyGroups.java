package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// Who groups by the primary key of a table may use its other columns, too: a group has one row of
/// it. Calcite does not know that, so those that are used join the GROUP BY.
final class KeyGroups {
  private record Relation(String alias, TableDescriptor table) {
    boolean has(String column) {
      return table.visibleColumns().stream().anyMatch(it -> it.name().equals(column));
    }
  }

  /// A column of one of the relations.
  private record Found(Relation relation, String column) {}

  private final List<Relation> relations = new ArrayList<>();
  private final SqlSelect select;

  private KeyGroups(SqlSelect select) {
    this.select = select;
  }

  /// @param order of the query
  /// @param queries names of WITH, which hide tables
  static void complete(
      SqlSelect select, List<SqlNode> order, ValidationContext context, Set<String> queries) {
    SqlNodeList group = select.getGroup();
    SqlNode from = select.getFrom();
    if (group == null || group.isEmpty() || from == null) {
      return;
    }
    KeyGroups groups = new KeyGroups(select);
    groups.addRelations(from, null, context, queries);
    groups.complete(group, order);
  }

  private void addRelations(
      SqlNode from, @Nullable String alias, ValidationContext context, Set<String> queries) {
    switch (from) {
      case SqlJoin join -> {
        addRelations(join.getLeft(), null, context, queries);
        addRelations(join.getRight(), null, context, queries);
      }
      case SqlCall call when call.getKind() == SqlKind.AS && call.operandCount() == 2 ->
          addRelations(
              call.operand(0), ((SqlIdentifier) call.operand(1)).getSimple(), context, queries);
      case SqlIdentifier name when !name.isSimple() || !queries.contains(name.getSimple()) ->
          QueryTrees.find(name, context)
              .filter(table -> !table.isView() && table.primaryKey().isPresent())
              .ifPresent(table ->
                  relations.add(new Relation(alias == null ? name.names.getLast() : alias, table)));
      default -> {}
    }
  }

  private void complete(SqlNodeList group, List<SqlNode> order) {
    Set<Found> grouped = new LinkedHashSet<>();
    for (SqlNode item : group) {
      switch (item.getKind()) {
        case ROLLUP, CUBE, GROUPING_SETS -> {
          return;
        }
        default -> {}
      }
      Found found = meant(item) instanceof SqlIdentifier name ? find(name) : null;
      if (found != null) {
        grouped.add(found);
      }
    }
    Set<Found> used = new LinkedHashSet<>();
    Uses uses = new Uses(used);
    select.getSelectList().forEach(item -> item.accept(uses));
    order.forEach(item -> item.accept(uses));
    if (select.getHaving() != null) {
      select.getHaving().accept(uses);
    }
    List<SqlNode> all = new ArrayList<>(group.getList());
    for (Found found : used) {
      if (!grouped.contains(found) && isKeyed(found.relation(), grouped)) {
        all.add(
            new SqlIdentifier(
                List.of(found.relation().alias(), found.column()), SqlParserPos.ZERO));
      }
    }
    if (all.size() > group.size()) {
      select.setGroupBy(new SqlNodeList(all, group.getParserPosition()));
    }
  }

  /// What a number or the name of a result column stands for.
  private SqlNode meant(SqlNode item) {
    if (item instanceof SqlNumericLiteral number && number.isInteger()) {
      int place = number.intValue(true);
      SqlNodeList items = select.getSelectList();
      return place >= 1 && place <= items.size() ? bare(items.get(place - 1)) : item;
    }
    if (item instanceof SqlIdentifier name && name.isSimple() && find(name) == null) {
      for (SqlNode result : select.getSelectList()) {
        if (result.getKind() == SqlKind.AS
            && ((SqlCall) result).operand(1) instanceof SqlIdentifier alias
            && alias.getSimple().equals(name.getSimple())) {
          return bare(result);
        }
      }
    }
    return item;
  }

  private static SqlNode bare(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
  }

  private static boolean isKeyed(Relation relation, Set<Found> grouped) {
    return relation.table().primaryKey().orElseThrow().columnIds().stream()
        .map(id -> new Found(relation, relation.table().column(id).name()))
        .allMatch(grouped::contains);
  }

  /// Null when the name is not that of a column of exactly one relation.
  private @Nullable Found find(SqlIdentifier name) {
    String column = name.names.getLast();
    String alias = name.names.size() > 1 ? name.names.get(name.names.size() - 2) : null;
    List<Relation> owners =
        relations.stream()
            .filter(relation ->
                (alias == null || alias.equals(relation.alias())) && relation.has(column))
            .toList();
    return owners.size() == 1 ? new Found(owners.getFirst(), column) : null;
  }

  /// Columns that are used outside of aggregates.
  private final class Uses extends SqlBasicVisitor<@Nullable Void> {
    private final Set<Found> used;

    Uses(Set<Found> used) {
      this.used = used;
    }

    @Override
    public @Nullable Void visit(SqlIdentifier name) {
      if (!name.isStar()) {
        Found found = find(name);
        if (found != null) {
          used.add(found);
        }
        return null;
      }
      String alias = name.names.size() > 1 ? name.names.get(name.names.size() - 2) : null;
      for (Relation relation : relations) {
        if (alias == null || alias.equals(relation.alias())) {
          for (ColumnDescriptor column : relation.table().visibleColumns()) {
            used.add(new Found(relation, column.name()));
          }
        }
      }
      return null;
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
      if (call.getKind() == SqlKind.OVER && call.operand(0) instanceof SqlCall function) {
        // The arguments of a window function are computed behind the grouping.
        function.getOperandList().forEach(this::visitIfAny);
        return call.operand(1).accept(this);
      }
      return switch (call.getKind()) {
        case FILTER, WITHIN_GROUP, WITHIN_DISTINCT -> null;
        default -> SetCalls.isAggregate(call) ? null : super.visit(call);
      };
    }

    private void visitIfAny(@Nullable SqlNode node) {
      if (node != null) {
        node.accept(this);
      }
    }
  }
}
