package io.massifdb.sqlfrontend.validate;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.CommonType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.parser.Chains;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.config.NullCollation;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.AggregatingScope;
import org.apache.calcite.sql.validate.AliasNamespace;
import org.apache.calcite.sql.validate.SelectScope;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorCatalogReader;
import org.apache.calcite.sql.validate.SqlValidatorImpl;
import org.apache.calcite.sql.validate.SqlValidatorNamespace;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.calcite.sql.validate.SqlValidatorTable;
import org.apache.calcite.sql.validate.implicit.TypeCoercion;
import org.apache.calcite.util.Litmus;
import org.apache.calcite.util.Pair;
import org.jspecify.annotations.Nullable;

/// Calcite's validator with the types of calls taken from {@link CallTyping}. Confined to one
/// statement.
final class QueryValidator extends SqlValidatorImpl {
  /// Columns whose name begins so are not part of `*`.
  static final String HIDDEN = "?hidden?";

  /// What Calcite computes again and again is remembered for longer select lists.
  private static final int NARROW_ITEMS_MAX = 32;

  private static final StackWalker STACK = StackWalker.getInstance();

  private final Deque<SqlSelect> selects = new ArrayDeque<>();
  private final CallTyping typing = new CallTyping(this);
  private final Parameters parameters;
  private final AccessScope accesses;
  private final IdentityHashMap<SqlNode, RelDataType> derived = new IdentityHashMap<>();

  private final IdentityHashMap<SqlSelect, Boolean> aggregating = new IdentityHashMap<>();
  private final IdentityHashMap<SqlNodeList, SqlNodeList> expandedLists = new IdentityHashMap<>();

  /// The calls of long unions whose queries have their types.
  private final Set<SqlNode> unionParts = Collections.newSetFromMap(new IdentityHashMap<>());

  QueryValidator(
      CatalogReader catalogReader, TypeFactory types, Parameters parameters, AccessScope accesses) {
    super(
        OperatorTable.INSTANCE,
        catalogReader,
        types,
        SqlValidator.Config.DEFAULT
            .withConformance(Conformance.INSTANCE)
            .withTypeCoercionEnabled(false)
            .withDefaultNullCollation(NullCollation.HIGH)
            .withIdentifierExpansion(true)
            .withCallRewrite(false));
    this.parameters = parameters;
    this.accesses = accesses;
  }

  @Override
  public TypeCoercion getTypeCoercion() {
    return new UsingCoercion(types(), this);
  }

  /// Every lookup of a name asks for it.
  @Override
  public SqlValidatorCatalogReader getCatalogReader() {
    Work.checkpoint();
    return super.getCatalogReader();
  }

  /// Calcite's walks over the tree ask for it at every call.
  @Override
  public SqlOperatorTable getOperatorTable() {
    Work.checkpoint();
    return super.getOperatorTable();
  }

  @Override
  public @Nullable SqlValidatorNamespace getNamespace(SqlNode node) {
    Work.checkpoint();
    return super.getNamespace(node);
  }

  /// Calcite searches the whole select list for this, once for each of its items.
  @Override
  public boolean isAggregate(SqlSelect select) {
    Work.checkpoint();
    return isWide(select.getSelectList())
        ? aggregating.computeIfAbsent(select, super::isAggregate)
        : super.isAggregate(select);
  }

  /// Calcite expands the whole select list for each `ORDER BY 1`.
  @Override
  public SqlNodeList expandStar(SqlNodeList items, SqlSelect select, boolean includeSystemVars) {
    if (!isWide(items)) {
      return super.expandStar(items, select, includeSystemVars);
    }
    SqlNodeList known = expandedLists.get(items);
    if (known == null) {
      known = super.expandStar(items, select, includeSystemVars);
      expandedLists.put(items, known);
    }
    return known;
  }

  private static boolean isWide(SqlNodeList items) {
    return items.size() > NARROW_ITEMS_MAX;
  }

  CallTyping typing() {
    return typing;
  }

  Parameters parameters() {
    return parameters;
  }

  TypeFactory types() {
    return (TypeFactory) typeFactory;
  }

  @Override
  public RelDataType deriveType(SqlValidatorScope scope, SqlNode expr) {
    types().checkpoint();
    RelDataType known = derived.get(expr);
    if (known != null) {
      return known;
    }
    if (expr instanceof SqlDynamicParam param) {
      SqlType type = parameters.known(param.getIndex());
      return types().type(type == null ? SqlType.TEXT : type, true);
    }
    if (expr instanceof SqlIdentifier name && !name.isStar()) {
      noteAccess(scope, name);
    }
    if (expr instanceof SqlCall call) {
      ParameterPlaces.suggest(this, scope, call);
      typing.untypedInQuery(scope, call);
      RelDataType type = typing.derive(scope, call);
      if (type != null) {
        derived.put(expr, type);
        setValidatedNodeType(expr, type);
        return type;
      }
    }
    return super.deriveType(scope, expr);
  }

  /// A name that stands alone, as in ORDER BY, is asked for no type.
  @Override
  public void validateIdentifier(SqlIdentifier id, SqlValidatorScope scope) {
    if (!id.isStar()) {
      noteAccess(scope, id);
    }
    super.validateIdentifier(id, scope);
  }

  private void noteAccess(SqlValidatorScope scope, SqlIdentifier name) {
    try {
      SqlValidatorNamespace namespace = scope.fullyQualify(name).namespace;
      accesses.names(name, namespace);
      if (namespace instanceof AliasNamespace) {
        noteRenamed(name, namespace);
      }
    } catch (CalciteException _) {
      // What is wrong with the name is said when its type is asked for.
    }
  }

  /// A column of a table whose columns FROM gives other names.
  private void noteRenamed(SqlIdentifier name, SqlValidatorNamespace renamed) {
    if (!(renamed.getNode() instanceof SqlCall as) || as.getKind() != SqlKind.AS) {
      return;
    }
    SqlValidatorNamespace below = getNamespace(as.operand(0));
    TableDescriptor table = below == null ? null : AccessScope.table(below);
    int field = renamed.getRowType().getFieldNames().indexOf(name.names.getLast());
    if (below == null || table == null || field < 0) {
      return;
    }
    table
        .column(below.getRowType().getFieldNames().get(field))
        .ifPresent(column -> accesses.readsColumn(table, column.id()));
  }

  /// The columns of USING are read though no expression names them.
  @Override
  protected void validateJoin(SqlJoin join, SqlValidatorScope scope) {
    super.validateJoin(join, scope);
    if (join.getConditionType() == JoinConditionType.USING
        && join.getCondition() instanceof SqlNodeList names) {
      for (SqlNode name : names) {
        noteUsing(join, ((SqlIdentifier) name).getSimple());
      }
    }
    if (join.isNatural()) {
      Set<String> common = new TreeSet<>(columns(join.getLeft()));
      common.retainAll(columns(join.getRight()));
      common.forEach(name -> noteUsing(join, name));
    }
  }

  /// The columns of the tables of FROM.
  private Set<String> columns(SqlNode from) {
    Set<String> names = new TreeSet<>();
    if (from instanceof SqlJoin join) {
      names.addAll(columns(join.getLeft()));
      names.addAll(columns(join.getRight()));
      return names;
    }
    SqlValidatorNamespace namespace = getNamespace(from);
    if (namespace != null) {
      names.addAll(namespace.getRowType().getFieldNames());
    }
    return names;
  }

  private void noteUsing(SqlNode from, String column) {
    if (from instanceof SqlJoin join) {
      noteUsing(join.getLeft(), column);
      noteUsing(join.getRight(), column);
      return;
    }
    SqlValidatorNamespace namespace = getNamespace(from);
    TableDescriptor table = namespace == null ? null : AccessScope.table(namespace);
    if (table != null) {
      table.column(column).ifPresent(found -> accesses.readsColumn(table, found.id()));
    }
  }

  @Override
  protected void validateWhereOrOn(SqlValidatorScope scope, SqlNode condition, String clause) {
    if (condition instanceof SqlDynamicParam param) {
      parameters.suggest(param.getIndex(), SqlType.BOOLEAN);
    }
    if (!CallTyping.isUntyped(condition)) {
      RelDataType type = deriveType(scope, condition);
      if (type instanceof ScalarType scalar && !scalar.sqlType().equals(SqlType.BOOLEAN)) {
        throw Errors.at(
            new SqlException(
                SqlState.DATATYPE_MISMATCH,
                "argument of "
                    + (clause.equals("ON") ? "JOIN/ON" : clause)
                    + " must be type boolean, not type "
                    + scalar.sqlType().displayName()),
            condition);
      }
    }
    super.validateWhereOrOn(scope, condition, clause);
  }

  @Override
  protected void validateSelect(SqlSelect select, RelDataType targetRowType) {
    selects.push(select);
    if (select.getFrom() == null) {
      nameWholeRows(select);
    }
    super.validateSelect(select, targetRowType);
    if (selects.size() > 1) {
      OuterAggregates.refuse(select, this::isOfOuterQuery);
    }
    deriveCount(select, select.getFetch());
    deriveCount(select, select.getOffset());
    selects.pop();
  }

  /// Calcite takes a window function in a sub-query of HAVING for one of the grouped query.
  @Override
  protected void validateHavingClause(SqlSelect select) {
    SqlNode having = select.getHaving();
    boolean onlyBelow =
        having != null
            && !JoinConditions.has(having, Set.of(SqlKind.OVER))
            && SqlUtil.containsCall(having, call -> call.getKind() == SqlKind.OVER);
    if (having == null || !onlyBelow) {
      super.validateHavingClause(select);
      return;
    }
    AggregatingScope scope = (AggregatingScope) getSelectScope(select);
    scope.checkAggregateExpr(having, true);
    having.validate(this, scope);
    if (!TypeFactory.sqlType(deriveType(scope, having)).equals(SqlType.BOOLEAN)) {
      throw Errors.at(
          new SqlException(SqlState.DATATYPE_MISMATCH, "argument of HAVING must be type boolean"),
          having);
    }
  }

  @Override
  public SqlWindow resolveWindow(SqlNode windowOrRef, SqlValidatorScope scope) {
    NamedWindows.resolve(windowOrRef, scope);
    return super.resolveWindow(windowOrRef, scope);
  }

  @Override
  public void validateWindow(SqlNode windowOrId, SqlValidatorScope scope, @Nullable SqlCall call) {
    NamedWindows.resolve(windowOrId, scope);
    super.validateWindow(windowOrId, scope, call);
  }

  /// Under DISTINCT, Calcite wants the columns of a window function among the results, though the
  /// function itself is one.
  @Override
  protected void validateOrderList(SqlSelect select) {
    SqlNodeList order = select.getOrderList();
    boolean valid =
        order != null
            && select.isDistinct()
            && JoinConditions.has(select.getSelectList(), Set.of(SqlKind.OVER))
            && order.stream().allMatch(key -> isResult(select, key));
    if (!valid) {
      super.validateOrderList(select);
    }
  }

  private boolean isResult(SqlSelect select, SqlNode key) {
    if (key.isA(Set.of(SqlKind.DESCENDING, SqlKind.NULLS_FIRST, SqlKind.NULLS_LAST))) {
      return isResult(select, ((SqlCall) key).operand(0));
    }
    SqlNode value = expandOrderExpr(select, key);
    return Objects.requireNonNull(
            Objects.requireNonNull(getRawSelectScope(select)).getExpandedSelectList())
        .stream()
        .anyMatch(item -> SqlUtil.stripAs(item).equalsDeep(value, Litmus.IGNORE));
  }

  /// Calcite refuses two names for windows that are alike.
  @Override
  protected void validateWindowClause(SqlSelect select) {
    SqlValidatorScope scope = getFromScope(select);
    NamedWindows.checkNames(select.getWindowList());
    select.getWindowList().forEach(window -> NamedWindows.resolve(window, scope));
    select.getWindowList().validate(this, scope);
  }

  /// Calcite leaves the order of an aggregate out when it has a FILTER.
  @Override
  public void validateAggregateParams(
      SqlCall call,
      @Nullable SqlNode filter,
      @Nullable SqlNodeList distinctList,
      @Nullable SqlNodeList orderList,
      SqlValidatorScope scope) {
    if (orderList != null) {
      orderList.forEach(key -> deriveType(scope, key));
    }
    super.validateAggregateParams(call, filter, distinctList, orderList, scope);
  }

  @Override
  protected void validateValues(
      SqlCall values, RelDataType targetRowType, SqlValidatorScope scope) {
    new UntypedColumns(this, scope).ofValues(values);
    super.validateValues(values, targetRowType, scope);
  }

  /// Of the sides of a set operation, one that has strings waits for the types of the other.
  @Override
  public void validateQuery(SqlNode node, SqlValidatorScope scope, RelDataType targetRowType) {
    Work.checkpoint();
    boolean sides = node.isA(SqlKind.SET_QUERY) && ((SqlCall) node).operandCount() == 2;
    if (sides && scopes.get(node) != null) {
      if (node.getKind() == SqlKind.UNION && !unionParts.contains(node)) {
        typeLongUnion((SqlCall) node, scope, scopes.get(node));
      }
      SqlNode left = ((SqlCall) node).operand(0);
      SqlNode right = ((SqlCall) node).operand(1);
      UntypedColumns untyped = new UntypedColumns(this, scope);
      boolean waits = untyped.hasStrings(left);
      SqlNode first = waits ? right : left;
      SqlNode second = waits ? left : right;
      if (waits != untyped.hasStrings(right)) {
        validateQuery(first, scopes.get(node), unknownType);
        untyped.ofSelect(second, columnTypes(first));
      }
    }
    super.validateQuery(node, scope, targetRowType);
  }

  /// The parser has balanced a long UNION, but its strings take their types from left to right.
  private void typeLongUnion(SqlCall union, SqlValidatorScope scope, SqlValidatorScope inside) {
    List<SqlNode> queries = Chains.operands(union);
    if (queries.size() <= Chains.SHORT_MAX) {
      return;
    }
    noteUnionParts(union);
    UntypedColumns untyped = new UntypedColumns(this, scope);
    if (untyped.hasStrings(queries.get(0)) && !untyped.hasStrings(queries.get(1))) {
      Collections.swap(queries, 0, 1);
    }
    List<SqlType> types = new ArrayList<>();
    for (SqlNode query : queries) {
      untyped.ofSelect(query, types);
      validateQuery(query, inside, unknownType);
      List<SqlType> own = columnTypes(query);
      for (int i = 0; i < own.size(); i++) {
        if (i == types.size()) {
          types.add(own.get(i));
        } else if (!own.get(i).equals(SqlType.UNKNOWN)) {
          types.set(
              i,
              Objects.requireNonNullElse(
                  CommonType.of(List.of(types.get(i), own.get(i))), own.get(i)));
        }
      }
    }
  }

  private void noteUnionParts(SqlCall union) {
    unionParts.add(union);
    for (SqlNode side : union.getOperandList()) {
      if (side instanceof SqlCall part && part.getOperator().equals(union.getOperator())) {
        noteUnionParts(part);
      }
    }
  }

  private List<SqlType> columnTypes(SqlNode query) {
    SqlValidatorNamespace namespace = getNamespace(query);
    return namespace == null
        ? List.of()
        : namespace.getRowType().getFieldList().stream()
            .map(field -> TypeFactory.sqlType(field.getType()))
            .toList();
  }

  @Override
  protected void registerNamespace(
      @Nullable SqlValidatorScope usingScope,
      @Nullable String alias,
      SqlValidatorNamespace namespace,
      boolean forceNullable) {
    SqlNode enclosing = namespace.getEnclosingNode();
    boolean renames =
        namespace instanceof AliasNamespace
            && enclosing != null
            && namespace.getNode() instanceof SqlCall as
            && as.getKind() == SqlKind.AS;
    super.registerNamespace(
        usingScope,
        alias,
        renames
            ? new TableAlias(
                this, (SqlCall) requireNonNull(namespace.getNode()), requireNonNull(enclosing))
            : namespace,
        forceNullable);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // the parts of a join are asked for one by one
  protected void validateFrom(SqlNode node, RelDataType targetRowType, SqlValidatorScope scope) {
    Work.checkpoint();
    super.validateFrom(node, targetRowType, scope);
    SqlSelect select = selects.peek();
    if (select != null && select.getFrom() == node) {
      nameWholeRows(select);
    }
  }

  /// LIMIT and OFFSET see no columns but those of the queries around.
  private void deriveCount(SqlSelect select, @Nullable SqlNode count) {
    if (count instanceof SqlCall) {
      deriveType(requireNonNull(getRawSelectScope(select)).getParent(), count);
    }
  }

  private void nameWholeRows(SqlSelect select) {
    SelectScope scope = getRawSelectScope(select);
    if (scope != null) {
      WholeRows.rewrite(select, this, scope);
    }
  }

  /// The FROM of the query that a scope belongs to, of those around the present place.
  @SuppressWarnings("ReferenceEquality") // a scope is known by its identity
  @Nullable SqlNode from(SqlValidatorScope scope) {
    for (SqlSelect select : selects) {
      if (getRawSelectScope(select) == scope) {
        return select.getFrom();
      }
    }
    return null;
  }

  /// Calcite's check of grouped queries asks this of every column that is not grouped by, and goes
  /// on when it gets a call: a column of a query around the grouped one needs not be grouped by.
  /// Calcite after 1.42 knows that by itself (`AggChecker.isOuterReference`); then this can go.
  @Override
  public @Nullable SqlCall makeNullaryCall(SqlIdentifier id) {
    // The parser has made calls of `current_date` and its kin, and a look at the stack is dear.
    if (selects.size() < 2 || id.names.size() != 2) {
      return null;
    }
    boolean grouping =
        STACK.walk(frames -> frames.skip(1).findFirst()).stream()
            .anyMatch(frame -> frame.getClassName().endsWith(".AggChecker"));
    return grouping && isOfOuterQuery(id)
        ? SqlStdOperatorTable.ROW.createCall(id.getParserPosition())
        : null;
  }

  @SuppressWarnings("ReferenceEquality") // a scope is known by its identity
  private boolean isOfOuterQuery(SqlIdentifier id) {
    SelectScope scope = selects.isEmpty() ? null : getRawSelectScope(selects.peek());
    if (scope == null || id.names.size() != 2) {
      return false;
    }
    SqlValidatorScope.ResolvedImpl resolved = new SqlValidatorScope.ResolvedImpl();
    scope.resolve(List.of(id.names.getFirst()), getCatalogReader().nameMatcher(), false, resolved);
    return resolved.count() == 1 && resolved.only().scope != scope;
  }

  /// Gives every parameter in the tree its final type.
  void settleParameters(SqlNode tree) {
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlDynamicParam param) {
            SqlType known = parameters.known(param.getIndex());
            setValidatedNodeType(param, types().type(known == null ? SqlType.TEXT : known, true));
            return null;
          }
        });
  }

  @Override
  protected void inferUnknownTypes(
      RelDataType inferredType, SqlValidatorScope scope, SqlNode node) {
    // Types of parameters come from CallTyping alone.
    if (node instanceof SqlDynamicParam param && inferredType instanceof ScalarType scalar) {
      parameters.suggest(param.getIndex(), scalar.sqlType());
    }
  }

  /// The columns of VALUES have no names of their own; all others got theirs from the parser.
  @Override
  public @Nullable String deriveAlias(SqlNode node, int ordinal) {
    String alias = super.deriveAlias(node, ordinal);
    return alias == null || alias.startsWith("EXPR$") ? "column" + (ordinal + 1) : alias;
  }

  private static boolean isTableOid(SqlIdentifier column, String name, SelectScope scope) {
    if (!name.equals(TableOid.NAME)) {
      return false;
    }
    return isTableOid(scope.fullyQualify(column).namespace, name);
  }

  static boolean isTableOid(@Nullable SqlValidatorNamespace namespace, String name) {
    SqlValidatorTable table = namespace == null ? null : namespace.getTable();
    CatalogTable found = table == null ? null : table.unwrap(CatalogTable.class);
    return found != null && found.isTableOid(name);
  }

  @Override
  protected void addToSelectList(
      List<SqlNode> list,
      Set<String> aliases,
      List<Map.Entry<String, RelDataType>> fieldList,
      SqlNode exp,
      SelectScope scope,
      boolean includeSystemVars) {
    if (exp instanceof SqlIdentifier identifier) {
      String name = identifier.names.getLast();
      if (name.startsWith(HIDDEN) || isTableOid(identifier, name, scope)) {
        return;
      }
      // Unlike Calcite, PostgreSQL keeps equal names of columns from several tables.
      fieldList.add(Pair.of(name, deriveType(scope, exp)));
      list.add(exp);
      return;
    }
    super.addToSelectList(list, aliases, fieldList, exp, scope, includeSystemVars);
  }
}
