package io.massifdb.sqlfrontend.validate;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.CommonType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.DistinctOn;
import io.massifdb.sqlfrontend.tree.DmlNode;
import io.massifdb.sqlfrontend.tree.LockedName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.prepare.RelOptTableImpl;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/// From the tree of a plain query to Calcite's algebra in one walk, where Calcite's validator and
/// converter take some twenty (ADR 0037).
///
/// Plain are tables, views and queries in FROM, joins with ON, WHERE, GROUP BY of columns, HAVING,
/// DISTINCT, ORDER BY, LIMIT, set operations over equal types, and the expressions of
/// [DirectExpressions]. Calls are typed by the same code on both ways.
///
/// It has no errors of its own and changes neither the tree nor the parameters: at anything that is
/// wrong or unknown to it, it gives up, and the validator begins afresh. What it has noted in the
/// [AccessScope] until then the statement does in any case.
final class DirectBinder {
  private final ValidationContext context;
  private final RelOptCluster cluster;
  private final Parameters parameters;
  private final List<Relation> read;

  private DirectBinder(
      ValidationContext context,
      RelOptCluster cluster,
      Parameters parameters,
      List<Relation> read) {
    this.context = context;
    this.cluster = cluster;
    this.parameters = parameters;
    this.read = read;
  }

  /// Null when the query is not plain.
  static @Nullable ValidatedQuery bind(
      SqlNode query, ValidationContext context, Parameters parameters) {
    RelOptCluster cluster = context.cluster();
    if (cluster == null) {
      return null;
    }
    try {
      List<Relation> read = new ArrayList<>();
      NamedRows rows = new DirectBinder(context, cluster, parameters, read).query(query, true);
      return new ValidatedQuery(
          new ValidatedQuery.Algebra(rows.node()),
          rows.node().getRowType(),
          columns(rows),
          parameters.all(),
          read,
          context);
    } catch (NotPlain | SqlException | StackOverflowError _) {
      return null;
    }
  }

  private static List<ValidatedQuery.Column> columns(NamedRows rows) {
    List<ValidatedQuery.Column> columns = new ArrayList<>();
    for (NamedRows.Name name : rows.names()) {
      SqlType type = type(rows.node(), columns.size());
      NamedRows.Name origin = rows.origins().get(columns.size());
      TableDescriptor table = origin.table();
      int id = origin.columnId();
      columns.add(
          new ValidatedQuery.Column(
              name.column(),
              type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type,
              table == null || id == 0 ? 0 : table.id(),
              id));
    }
    return columns;
  }

  static SqlType type(RelNode node, int column) {
    return TypeFactory.sqlType(node.getRowType().getFieldList().get(column).getType());
  }

  ValidationContext context() {
    return context;
  }

  RelOptCluster cluster() {
    return cluster;
  }

  Parameters parameters() {
    return parameters;
  }

  TypeFactory types() {
    return (TypeFactory) cluster.getTypeFactory();
  }

  /// A query sees no columns of those around it.
  ///
  /// @param top whether its rows are the result; elsewhere constants take their type from their use
  NamedRows query(SqlNode query, boolean top) {
    SqlOrderBy order = query instanceof SqlOrderBy given ? given : null;
    SqlNode body = order == null ? query : order.query;
    if (body instanceof SqlSelect select && !DistinctOn.is(select)) {
      return new DirectSelect(this, select, from(select.getFrom())).rows(order, top);
    }
    NotPlain.unless(order == null && body.isA(SqlKind.SET_QUERY));
    return setOperation((SqlCall) body);
  }

  private NamedRows setOperation(SqlCall call) {
    NamedRows left = query(call.operand(0), false);
    NamedRows right = query(call.operand(1), false);
    NotPlain.unless(left.names().size() == right.names().size());
    for (int i = 0; i < left.names().size(); i++) {
      SqlType type = type(left.node(), i);
      NotPlain.unless(
          type.equals(type(right.node(), i)) && type.equals(CommonType.of(List.of(type, type))));
    }
    List<RelNode> inputs = List.of(left.node(), right.node());
    boolean all = ((SqlSetOperator) call.getOperator()).isAll();
    RelNode node =
        switch (call.getKind()) {
          case UNION -> LogicalUnion.create(inputs, all);
          case INTERSECT -> LogicalIntersect.create(inputs, all);
          default -> LogicalMinus.create(inputs, all);
        };
    return NamedRows.of(node, "", left.columns(), null);
  }

  private NamedRows from(@Nullable SqlNode from) {
    return switch (from) {
      case null -> new NamedRows(LogicalValues.createOneRow(cluster), List.of());
      case SqlIdentifier name -> relation(name, name.names.getLast());
      case SqlJoin join -> join(join);
      case SqlCall as when as.getKind() == SqlKind.AS -> aliased(as);
      default -> throw new NotPlain();
    };
  }

  private NamedRows aliased(SqlCall as) {
    String alias = as.<SqlIdentifier>operand(1).getSimple();
    if (as.operandCount() == 2 && as.operand(0) instanceof SqlIdentifier name) {
      return relation(name, alias);
    }
    NamedRows rows = query(as.operand(0), false);
    List<String> columns = rows.columns();
    NotPlain.unless(as.operandCount() - 2 <= columns.size());
    for (int i = 2; i < as.operandCount(); i++) {
      columns.set(i - 2, as.<SqlIdentifier>operand(i).getSimple());
    }
    return NamedRows.of(rows.node(), alias, columns, null);
  }

  private NamedRows join(SqlJoin join) {
    NotPlain.unless(!join.isNatural() && join.getConditionType() != JoinConditionType.USING);
    NamedRows left = from(join.getLeft());
    NamedRows right = from(join.getRight());
    Set<String> taken = new HashSet<>();
    left.names().forEach(name -> taken.add(name.qualifier()));
    right.names().forEach(name -> NotPlain.unless(!taken.contains(name.qualifier())));
    List<NamedRows.Name> names = new ArrayList<>(left.names());
    names.addAll(right.names());
    List<RelDataTypeField> fields = new ArrayList<>(left.node().getRowType().getFieldList());
    fields.addAll(right.node().getRowType().getFieldList());
    SqlNode on = join.getCondition();
    RexNode condition =
        on == null
            ? cluster.getRexBuilder().makeLiteral(true)
            : new DirectExpressions(this, names, fields).condition(on);
    JoinRelType type =
        switch (join.getJoinType()) {
          case LEFT -> JoinRelType.LEFT;
          case RIGHT -> JoinRelType.RIGHT;
          case FULL -> JoinRelType.FULL;
          default -> JoinRelType.INNER;
        };
    return new NamedRows(
        LogicalJoin.create(left.node(), right.node(), List.of(), condition, Set.of(), type), names);
  }

  private NamedRows relation(SqlIdentifier name, String alias) {
    NotPlain.unless(name.names.size() <= 2 && !(name instanceof DmlNode));
    List<String> schemas =
        name.isSimple()
            ? CatalogNames.withImplicit(context.searchPath())
            : name.names.subList(0, 1);
    for (String given : schemas) {
      String schema = CatalogNames.schema(given, context.searchPath());
      TableDescriptor table = find(schema, name.names.getLast());
      if (table != null) {
        NotPlain.unless(table.properties().populated());
        context.scope().reads(table);
        if (!read.contains(table)) {
          read.add(table);
        }
        return table.isView() ? view(name, table, alias) : table(name, schema, table, alias);
      }
    }
    throw new NotPlain();
  }

  private @Nullable TableDescriptor find(String schema, String name) {
    if (SystemSchemas.isSystem(schema)) {
      NotPlain.unless(context.systemTables().find(schema, name).isEmpty());
      return null;
    }
    context.catalog().schema(context.databaseId(), schema).ifPresent(context.scope()::searches);
    return switch (context.catalog().relation(context.databaseId(), schema, name).orElse(null)) {
      case null -> null;
      case TableDescriptor table -> table;
      default -> throw new NotPlain();
    };
  }

  private NamedRows table(SqlIdentifier name, String schema, TableDescriptor table, String alias) {
    CatalogTable source = CatalogTable.of(table, types(), context, read, false);
    RelDataType row = source.getRowType(types());
    RelNode scan =
        new LogicalTableScan(
            cluster,
            traits(),
            List.of(),
            RelOptTableImpl.create(null, row, source, ImmutableList.of(schema, table.name())));
    if (name instanceof LockedName locked) {
      if (locked.isWritten()) {
        context.scope().locks(table);
      }
      scan = LockingScan.allOf(scan, locked.lock());
    }
    return NamedRows.of(scan, alias, row.getFieldNames(), table);
  }

  private NamedRows view(SqlIdentifier name, TableDescriptor view, String alias) {
    // Only the validator's path shares a view that is read again and again.
    NotPlain.unless(!(name instanceof LockedName) && context.scope().shared().mayInlineView());
    NamedRows rows =
        new DirectBinder(context.withScope(context.scope().ofView(view)), cluster, parameters, read)
            .query(QueryTrees.ofView(requireNonNull(view.viewSql())), false);
    NotPlain.unless(rows.names().size() == view.columns().size());
    return NamedRows.of(
        rows.node(), alias, view.columns().stream().map(ColumnDescriptor::name).toList(), view);
  }

  /// For the constructors of nodes, whose factories would ask for metadata that nobody reads.
  RelTraitSet traits() {
    return cluster.traitSet();
  }

  RelNode project(RelNode input, List<RexNode> values, @Nullable List<String> names) {
    return new LogicalProject(
        cluster,
        traits(),
        List.of(),
        input,
        values,
        RexUtil.createStructType(types(), values, names, SqlValidatorUtil.F_SUGGESTER),
        Set.of());
  }
}
