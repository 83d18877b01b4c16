package io.massifdb.sqlfrontend.validate;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.tree.LockedName;
import io.massifdb.sqlfrontend.tree.RowLock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.prepare.Prepare;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelRoot;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.validate.JoinScope;
import org.apache.calcite.sql.validate.SqlQualified;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorNamespace;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.apache.calcite.sql2rel.SqlToRelConverter;
import org.jspecify.annotations.Nullable;

/// Calcite's converter with set operations of our own: Calcite's fold constants by their rules, and
/// take inputs of types that merely fit, where ours want equal ones.
///
/// Columns of rows around a query are our own affair too. Calcite makes a correlation variable for
/// each and guesses afterwards which node delivers its row; it takes rows two levels up for those
/// between, and columns by their place in FROM where the query is grouped. Here such a column is
/// resolved where it is at home, when it is met: in the query around, which is just being
/// converted, as if it were written there. Until the node of the row exists it stays an
/// [OuterColumn]; [#createJoin] binds those of LATERAL, [SubQueryRows] all others.
final class QueryConverter extends SqlToRelConverter {
  /// Where the columns of an item of FROM begin among those of the whole FROM.
  private record Item(String alias, int start) {}

  /// The queries whose sub-queries are being converted, from the outside to the inside.
  private final List<Blackboard> around = new ArrayList<>();

  /// What stands on the left of the item of FROM that is being converted.
  private final List<Item> items = new ArrayList<>();

  /// Where the joins begin that are being converted.
  private final Deque<Integer> joins = new ArrayDeque<>();

  /// How many columns were converted of the present FROM, counted on from that of the query around.
  private int position;

  /// Where the left sides of the joins with LATERAL begin, by their variables.
  private final Map<CorrelationId, Integer> lefts = new HashMap<>();

  /// The sub-query that Calcite shall convert now.
  private @Nullable SqlNode passing;

  /// Of the item of FROM that is being converted.
  private @Nullable RowLock lock;

  /// Where the columns of the LIMIT and OFFSET are that are being converted.
  private @Nullable Blackboard ofCounts;

  private final SharedQueries shared;

  /// How often each name stands in a FROM of the query.
  private Map<List<String>, Integer> readers = Map.of();

  QueryConverter(
      SqlValidator validator, RelOptCluster cluster, Config config, SharedQueries shared) {
    super(
        (rowType, sql, schemaPath, viewPath) -> {
          throw new AssertionError("views are expanded by their tables");
        },
        validator,
        (Prepare.CatalogReader) validator.getCatalogReader(),
        cluster,
        Convertlets.INSTANCE,
        config);
    this.shared = shared;
  }

  RelRoot convert(SqlNode query) {
    readers = FromColumns.readers(query);
    shared.noteReaders(readers);
    RelRoot root = convertQuery(query, false, true);
    return root.withRel(SubQueryRows.bind(root.rel, 0, lefts));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a node is known by its identity
  protected @Nullable RexNode convertExtendedExpression(SqlNode node, Blackboard board) {
    Work.checkpoint();
    if (node == passing) {
      passing = null;
      return null;
    }
    if (node instanceof SqlIdentifier column) {
      if (ofCounts != null) {
        return outerOfCount(column, ofCounts);
      }
      boolean alone = around.isEmpty() && joins.isEmpty();
      // The validator qualifies names, but for those in the arguments of functions in FROM.
      boolean known = column.names.size() >= 2 || board.root == null;
      return alone || !known ? null : outer(column, board);
    }
    if (!isSubQuery(node)) {
      return null;
    }
    // What stands before IN has sub-queries of the same row.
    boolean first = !around.contains(board);
    if (first) {
      around.add(board);
    }
    passing = node;
    RexNode converted = board.convertExpression(node);
    if (first) {
      around.removeLast();
    }
    return converted;
  }

  @Override
  protected void convertOrder(
      SqlSelect select,
      Blackboard board,
      RelCollation collation,
      List<SqlNode> extraKeys,
      @Nullable SqlNode offset,
      @Nullable SqlNode fetch) {
    if (offset instanceof SqlCall || fetch instanceof SqlCall) {
      ofCounts =
          createBlackboard(
              requireNonNull(validator().getRawSelectScope(select)).getParent(), null, false);
    }
    super.convertOrder(select, board, collation, extraKeys, offset, fetch);
    ofCounts = null;
  }

  /// The query around converts the column as one of its own.
  private @Nullable RexNode outerOfCount(SqlIdentifier column, Blackboard board) {
    ofCounts = null;
    RexNode converted = outer(column, board);
    ofCounts = board;
    return converted;
  }

  private static boolean isSubQuery(SqlNode node) {
    return switch (node.getKind()) {
      case IN, NOT_IN, SOME, ALL -> !(((SqlCall) node).operand(1) instanceof SqlNodeList);
      case EXISTS, UNIQUE, SCALAR_QUERY, ARRAY_QUERY_CONSTRUCTOR -> true;
      default -> false;
    };
  }

  /// Null for a column of the query's own FROM.
  @SuppressWarnings("ReferenceEquality") // a scope is known by its identity
  private @Nullable RexNode outer(SqlIdentifier column, Blackboard board) {
    SqlQualified qualified = board.scope.fullyQualify(column);
    SqlValidatorScope.ResolvedImpl resolved = new SqlValidatorScope.ResolvedImpl();
    board.scope.resolve(
        qualified.prefix(), validator().getCatalogReader().nameMatcher(), false, resolved);
    SqlValidatorScope home = resolved.only().scope;
    // An item of FROM is converted before the query has rows; the condition of a join has them.
    boolean hasRows = board.root != null || board.scope instanceof JoinScope;
    if (hasRows && home == board.scope) {
      return null;
    }
    for (int depth = 0; depth < around.size(); depth++) {
      if (around.get(depth).scope == home) {
        RexNode there = around.get(depth).convertExpression(qualified.identifier);
        if (!(there instanceof RexInputRef reference)) {
          throw new AssertionError("no column of the outer row: " + column);
        }
        return rexBuilder.makeCall(
            there.getType(), OuterColumn.ofRow(depth, reference.getIndex()), List.of());
      }
    }
    for (Item item : items.reversed()) {
      if (item.alias().equals(qualified.prefix().getLast())) {
        RelDataTypeField field =
            resolved.only().rowType().getField(qualified.suffix().getFirst(), true, false);
        if (field != null) {
          return rexBuilder.makeCall(
              field.getType(), OuterColumn.ofLeft(item.start() + field.getIndex()), List.of());
        }
      }
    }
    throw new AssertionError("no row has the column: " + column);
  }

  /// What a query has in its FROM is not seen behind it.
  @Override
  protected RelRoot convertQueryRecursive(
      SqlNode query, boolean top, @Nullable RelDataType targetRowType) {
    int before = items.size();
    RelRoot root =
        query instanceof SqlSelect
            ? shared.nested(() -> super.convertQueryRecursive(query, top, targetRowType))
            : super.convertQueryRecursive(query, top, targetRowType);
    items.subList(before, items.size()).clear();
    return root;
  }

  @Override
  protected void convertFrom(
      Blackboard board, @Nullable SqlNode from, @Nullable List<String> names) {
    Work.checkpoint();
    int start = position;
    int before = items.size();
    boolean join = from instanceof SqlJoin;
    if (join) {
      joins.push(start);
    }
    lock = from instanceof LockedName name ? name.lock() : null;
    if (from instanceof SqlWithItem cte && readers.getOrDefault(cte.name.names, 0) > 1) {
      convertRepeated(board, cte);
    } else {
      super.convertFrom(board, from, names);
    }
    position = start + board.root().getRowType().getFieldCount();
    if (join) {
      joins.pop();
      return;
    }
    // Of `a AS b` only b is seen.
    items.subList(before, items.size()).clear();
    String alias = from == null ? null : SqlValidatorUtil.alias(from);
    if (alias != null) {
      items.add(new Item(alias, start));
    }
  }

  private void convertRepeated(Blackboard board, SqlWithItem cte) {
    RelNode rows = shared.scanOf(cte);
    if (rows == null) {
      super.convertFrom(board, cte, List.of());
      rows = shared.cte(cte, board.root(), it -> SubQueryRows.bind(it, around.size(), lefts));
    }
    if (!rows.equals(board.root)) {
      board.setRoot(rows, true);
    }
  }

  @Override
  public RelNode toRel(RelOptTable table, List<RelHint> hints) {
    RelNode relation = super.toRel(table, hints);
    return lock == null ? relation : LockingScan.allOf(relation, lock);
  }

  /// A join whose right side reads its left.
  @Override
  protected RelNode createJoin(
      Blackboard board, RelNode left, RelNode right, RexNode condition, JoinRelType type) {
    int start = joins.getFirst();
    CorrelationId variable = cluster.createCorrel();
    OuterRows rows = new OuterRows(cluster, variable, left.getRowType());
    // The bound tree is thrown away: Calcite knows the parts of FROM by their identity.
    rows.ofLeft(right, start);
    if (RexUtil.SubQueryFinder.find(condition) != null
        && (rows.read().isEmpty() || !type.generatesNullsOnLeft())) {
      return joinWithQueries(left, right, condition, type, rows.read().isEmpty() ? null : variable);
    }
    if (rows.read().isEmpty()
        && !(type.generatesNullsOnLeft()
            && right instanceof TableFunctionScan
            && !RelOptUtil.getVariablesUsed(right).isEmpty())) {
      return super.createJoin(board, left, right, condition, type);
    }
    if (type.generatesNullsOnLeft()) {
      throw new SqlException(
          SqlState.INVALID_COLUMN_REFERENCE,
          "invalid reference to FROM-clause entry",
          "The combining JOIN type must be INNER or LEFT for a LATERAL reference.",
          null);
    }
    lefts.put(variable, start);
    RelNode filtered =
        condition.isAlwaysTrue()
            ? right
            : LogicalFilter.create(right, beside(condition, rows, left.getRowType()));
    return LogicalCorrelate.create(left, filtered, List.of(), variable, rows.read(), type);
  }

  /// [QueriedJoins] takes it apart when the sub-queries know their rows.
  ///
  /// @param lateral by which the right side is to read the left; null when it does not
  private RelNode joinWithQueries(
      RelNode left,
      RelNode right,
      RexNode condition,
      JoinRelType type,
      @Nullable CorrelationId lateral) {
    if (lateral != null) {
      lefts.put(lateral, joins.getFirst());
    }
    return LogicalJoin.create(
        left, right, List.of(), condition, lateral == null ? Set.of() : Set.of(lateral), type);
  }

  /// The condition of a join over its right side, which is there for one row of the left.
  private static RexNode beside(RexNode condition, OuterRows rows, RelDataType left) {
    int width = left.getFieldCount();
    return condition.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            int index = reference.getIndex();
            return index < width
                ? rows.column(index)
                : new RexInputRef(index - width, reference.getType());
          }
        });
  }

  @Override
  protected RelNode convertSetOp(SqlCall call) {
    RelDataType wanted = validator().getValidatedNodeType(call);
    List<RelNode> inputs = new ArrayList<>();
    for (SqlNode operand : call.getOperandList()) {
      RelNode input = convertQueryRecursive(operand, false, null).project();
      inputs.add(fits(input.getRowType(), wanted) ? input : RelConversion.renamed(input, wanted));
    }
    boolean all = ((SqlSetOperator) call.getOperator()).isAll();
    return switch (call.getKind()) {
      case UNION -> union(call, inputs, all);
      case INTERSECT -> LogicalIntersect.create(inputs, all);
      case EXCEPT -> LogicalMinus.create(inputs, all);
      default -> throw new AssertionError("no set operation: " + call.getKind());
    };
  }

  /// The union of a recursive WITH repeats its second part until that gives nothing new.
  private RelNode union(SqlCall call, List<RelNode> inputs, boolean all) {
    SqlValidatorNamespace namespace = validator().getNamespace(call);
    SqlNode enclosing = namespace == null ? null : namespace.getEnclosingNode();
    if (enclosing instanceof SqlWithItem item) {
      String name = item.name.getSimple();
      if (RelOptUtil.findTable(inputs.get(1), name) != null) {
        return RelFactories.LOGICAL_BUILDER
            .create(getCluster(), null)
            .push(inputs.get(0))
            .push(inputs.get(1))
            .repeatUnion(name, all)
            .build();
      }
    }
    return LogicalUnion.create(inputs, all);
  }

  private SqlValidator validator() {
    if (validator == null) {
      throw new AssertionError("a converter without validator");
    }
    return validator;
  }

  private static boolean fits(RelDataType present, RelDataType wanted) {
    for (int i = 0; i < wanted.getFieldCount(); i++) {
      RelDataType from = present.getFieldList().get(i).getType();
      RelDataType to = wanted.getFieldList().get(i).getType();
      if (!TypeFactory.sqlType(from).equals(TypeFactory.sqlType(to))) {
        return false;
      }
    }
    return true;
  }
}
