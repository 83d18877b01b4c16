package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.system.RowAddress;
import io.massifdb.expression.function.system.TidCheck;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Tids;
import io.massifdb.sqlfrontend.algebra.LetCalls;
import io.massifdb.sqlfrontend.algebra.QuantifiedOperator;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.NlsString;

/// Follows `xmin` and `ctid`, and all that is computed from them, through a bound statement, and
/// refuses the uses that would not have PostgreSQL's meaning (ADR 0169). Where the statement orders
/// values of `tid` that come from elsewhere, it adds a [TidCheck].
public final class SystemValueUses {
  /// What a value is computed from.
  private enum Origin {
    XMIN,
    XMAX,
    TRANSACTION_ID,
    CTID,
    SEALED_CTID,
    /// The text of any `tid`, which may be a saved `ctid`.
    TID_TEXT,
    /// Some of the random digits of a sealed `ctid`. They may be shown, like its whole text, but
    /// whoever chooses, groups or stores rows by them takes them for a page.
    SEALED_DIGITS
  }

  /// These take the text of their first argument apart, or match it with a pattern.
  private static final Pattern DISSECTING =
      Pattern.compile(
          "split_part|substr(ing)?|left|right|[lrb]trim|translate|replace|overlay|strpos|position"
              + "|starts_with|string_to_(array|table)|regexp_.*|to_number|like|!?~~?\\*?|\\^@");

  private static final Set<String> ORDERING = Set.of("min", "max", "greatest", "least");

  /// The results of these tell nothing of the order of their arguments.
  private static final Set<String> MEASURING =
      Set.of("COUNT", "length", "cardinality", "array_length", "array_position", "pg_typeof");

  private static final List<String> OF_TRANSACTIONS =
      List.of("txid_", "pg_current_xact_id", "pg_current_snapshot", "pg_snapshot_", "pg_xact_");

  private final Binding binding;
  private final IdentityHashMap<RelNode, List<Set<Origin>>> known = new IdentityHashMap<>();
  private final Map<CorrelationId, List<Set<Origin>>> outerRows = new HashMap<>();

  /// The rows of the statement's steps and of the working tables of recursions, by name.
  private final Map<String, List<Set<Origin>>> namedRows = new HashMap<>();

  private List<Set<Origin>> letValues = List.of();

  private SystemValueUses(Binding binding) {
    this.binding = binding;
  }

  /// A stored definition can always be resolved and printed, and fails only when it is used.
  public static void check(BoundStatement statement, Binding binding) {
    boolean mayHaveValues =
        binding.systemColumns().mayHaveValues()
            || binding.context().parameterTypes().stream()
                .anyMatch(it -> it != null && it.kind() == TypeKind.TID);
    if (!mayHaveValues || binding.resolutions().areKept()) {
      return;
    }
    List<Set<Origin>> results = new SystemValueUses(binding).results(statement);
    requireNoTransactionId(union(results));
    List<Heading> columns = statement.columns();
    // The results of a routine's statement go into variables.
    if (columns != null && !binding.context().variables().equals(Variables.NONE)) {
      for (int i = 0; i < columns.size(); i++) {
        requireStorable(results.get(i), columns.get(i).type());
      }
    }
  }

  private List<Set<Origin>> results(BoundStatement statement) {
    switch (statement) {
      case BoundStatement.Select select -> {
        return fields(select.query().rows());
      }
      case BoundStatement.WithSteps all -> {
        all.steps().forEach(it -> namedRows.put(it.name(), results(it.statement())));
        return results(all.body());
      }
      case BoundStatement.Insert insert -> {
        stores(insert.source().rows(), 0, insert.columnIds().size());
        BoundStatement.ConflictClause conflict = insert.onConflict();
        BoundStatement.ConflictUpdate update = conflict == null ? null : conflict.update();
        if (update != null) {
          stores(update.values().values(), 0, update.assignedColumnIds().size());
        }
      }
      case BoundStatement.Update update ->
          stores(
              update.query().rows(),
              update.table().publicColumns().size(),
              update.assignedColumnIds().size());
      case BoundStatement.Delete delete -> {
        var _ = fields(delete.query().rows());
      }
    }
    BoundStatement.RowExpressions returning = ((BoundStatement.Change) statement).returning();
    return returning == null ? List.of() : fields(returning.values());
  }

  private void stores(RelNode rows, int first, int count) {
    List<Set<Origin>> fields = fields(rows);
    for (int i = first; i < first + count; i++) {
      requireStorable(fields.get(i), type(rows.getRowType().getFieldList().get(i).getType()));
    }
  }

  /// Nothing could keep a later statement from ordering a stored number.
  private static void requireStorable(Set<Origin> origins, SqlType type) {
    requireNoPage(origins);
    if (origins.contains(Origin.XMIN) && type.kind().category() == 'N') {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "storing xmin as a number is not supported")
          .withHint("The values of xmin have no order. Store one as xid or as text.");
    }
  }

  private List<Set<Origin>> fields(RelNode node) {
    List<Set<Origin>> fields = known.get(node);
    if (fields == null) {
      fields = compute(node);
      known.put(node, fields);
    }
    return fields;
  }

  private List<Set<Origin>> compute(RelNode node) {
    int width = node.getRowType().getFieldCount();
    List<Set<Origin>> input = new ArrayList<>();
    for (RelNode part : node.getInputs()) {
      input.addAll(fields(part));
      if (input.size() == part.getRowType().getFieldCount()) {
        List<Set<Origin>> first = List.copyOf(input);
        node.getVariablesSet().forEach(it -> outerRows.put(it, first));
        if (node instanceof RepeatUnion repeat && repeat.getTransientTable() != null) {
          namedRows.put(repeat.getTransientTable().getQualifiedName().getLast(), first);
        }
      }
    }
    return switch (node) {
      case SharedScan shared -> fields(shared.query().rows());
      case TableScan scan -> scanned(scan);
      case Project project -> Each.map(project.getProjects(), it -> of(it, input, project));
      case Filter filter -> {
        requireNoPage(of(filter.getCondition(), input, filter));
        yield input;
      }
      case Join join -> {
        requireNoPage(of(join.getCondition(), input, join));
        yield input.subList(0, width);
      }
      case Correlate _ -> input.subList(0, width);
      case Sort sort -> {
        sort.getCollation().getKeys().forEach(it -> orders(field(sort, it), input, sort));
        yield input;
      }
      case Aggregate aggregate -> aggregated(aggregate, input);
      case TableFunctionScan scan -> Collections.nCopies(width, of(scan.getCall(), input, scan));
      // Set operations, and the nodes that pass their rows on.
      default ->
          IntStream.range(0, width)
              .mapToObj(at ->
                  union(
                      IntStream.iterate(at, it -> it < input.size(), it -> it + width)
                          .mapToObj(input::get)
                          .toList()))
              .toList();
    };
  }

  private List<Set<Origin>> scanned(TableScan scan) {
    boolean isSystem = scan.getTable().unwrap(SystemRelation.class) != null;
    List<String> name = scan.getTable().getQualifiedName();
    List<Set<Origin>> named =
        name.size() == 1 || scan.getTable().unwrap(StoredRows.class) != null
            ? namedRows.get(name.getLast())
            : null;
    return named != null && named.size() == scan.getRowType().getFieldCount()
        ? named
        : Each.map(
            scan.getRowType().getFieldList(),
            it ->
                isSystem && type(it.getType()).kind() == TypeKind.XID
                    ? Set.of(Origin.TRANSACTION_ID)
                    : Set.of());
  }

  private List<Set<Origin>> aggregated(Aggregate node, List<Set<Origin>> input) {
    List<Set<Origin>> fields = new ArrayList<>(Each.map(node.getGroupSet().asList(), input::get));
    fields.forEach(SystemValueUses::requireNoPage);
    for (AggregateCall call : node.getAggCallList()) {
      call.getArgList().forEach(it -> requireNoPage(input.get(it)));
      if (call.hasFilter()) {
        requireNoPage(input.get(call.filterArg));
      }
      call.getCollation().getKeys().forEach(it -> orders(field(node, it), input, node));
      String name = call.getAggregation().getName();
      if (ORDERING.contains(name)) {
        call.getArgList().forEach(it -> orders(field(node, it), input, node));
      }
      fields.add(
          MEASURING.contains(name) ? Set.of() : union(Each.map(call.getArgList(), input::get)));
    }
    return fields;
  }

  private RexNode field(RelNode reader, int place) {
    return binding.rex().makeInputRef(reader.getInput(0), place);
  }

  private void orders(RexNode key, List<Set<Origin>> input, RelNode reader) {
    Set<Origin> origins = of(key, input, reader);
    requireOrder(origins);
    if (key instanceof RexInputRef
        && origins.isEmpty()
        && TidOperands.isTid(key)
        && reader.getInputs().size() == 1) {
      // The condition is true of every row, but the planner cannot know that and drop the check.
      RexNode checked = TidOperands.around(TidCheck.ORDERED, key, binding);
      RexNode same = binding.test(SqlStdOperatorTable.IS_NOT_DISTINCT_FROM, checked, key);
      reader.replaceInput(0, LogicalFilter.create(reader.getInput(0), same));
    }
  }

  private Set<Origin> of(RexNode value, List<Set<Origin>> input, RelNode reader) {
    return switch (value) {
      case RexInputRef field -> input.get(field.getIndex());
      case RexFieldAccess access
          when access.getReferenceExpr() instanceof RexCorrelVariable row -> {
        List<Set<Origin>> outer = outerRows.getOrDefault(row.id, List.of());
        int place = access.getField().getIndex();
        yield place < outer.size() ? outer.get(place) : Set.of();
      }
      case RexFieldAccess access -> of(access.getReferenceExpr(), input, reader);
      case RexCall call when call.getOperator() instanceof LetCalls.Bound bound ->
          letValues.get(bound.index());
      case RexCall call when call.getOperator().equals(LetCalls.LET) -> {
        List<RexNode> operands = call.getOperands();
        List<Set<Origin>> outer = letValues;
        letValues = Each.map(operands.subList(0, operands.size() - 1), it -> of(it, input, reader));
        Set<Origin> result = of(operands.getLast(), input, reader);
        letValues = outer;
        yield result;
      }
      case RexCall call -> called(call, input, reader);
      default -> Set.of();
    };
  }

  private Set<Origin> called(RexCall call, List<Set<Origin>> input, RelNode reader) {
    SqlOperator operator = call.getOperator();
    String name = operator.getName();
    Set<Origin> origins = EnumSet.noneOf(Origin.class);
    if (ORDERING.contains(name) && TidOperands.isTid(call)) {
      call.getOperands().forEach(it -> orders(it, input, reader));
    }
    List<Set<Origin>> operands = Each.map(call.getOperands(), it -> of(it, input, reader));
    operands.forEach(origins::addAll);
    Set<Origin> first = operands.isEmpty() ? Set.of() : operands.getFirst();
    if (call instanceof RexSubQuery query) {
      List<Set<Origin>> rows = fields(query.rel);
      origins.addAll(query.isA(SqlKind.EXISTS) ? Set.of() : union(rows));
    } else if (call instanceof RexOver over) {
      over.getWindow().partitionKeys.forEach(it -> requireNoPage(of(it, input, reader)));
      over.getWindow().orderKeys.forEach(it -> orders(it.left, input, reader));
    } else if (operator instanceof ResolvedOperator resolved) {
      if (resolved.function().implementation() instanceof RowAddress address) {
        return Set.of(address.numbered() ? Origin.CTID : Origin.SEALED_CTID);
      }
      if (resolved.function().equals(SystemColumns.XMIN)) {
        return Set.of(Origin.XMIN);
      }
      if (resolved.function().equals(SystemColumns.XMAX)) {
        return Set.of(Origin.XMAX);
      }
      if (Each.any(OF_TRANSACTIONS, name::startsWith) || name.equals("pg_visible_in_snapshot")) {
        origins.add(Origin.TRANSACTION_ID);
      }
    }
    TypeKind result = type(call.getType()).kind();
    if (ORDERING.contains(name) || comparesOrder(operator)) {
      requireOrder(origins);
    } else if (name.equals("-") && result.category() == 'N' && origins.contains(Origin.XMIN)) {
      throw unorderedXmin();
    } else if (asksForPage(call, result, origins)) {
      throw Tids.noPages();
    } else if (dissectsTid(call, first)) {
      if (!first.contains(Origin.SEALED_CTID) || first.contains(Origin.CTID)) {
        throw Tids.noPages();
      }
      origins.add(Origin.SEALED_DIGITS);
    }
    if (result == TypeKind.TID) {
      origins.remove(Origin.TID_TEXT);
    } else if (result.category() == 'S' && Each.any(call.getOperands(), TidOperands::isTid)) {
      origins.add(Origin.TID_TEXT);
    }
    requireNoTransactionId(origins);
    if (result == TypeKind.BOOLEAN || MEASURING.contains(name)) {
      origins.retainAll(Set.of(Origin.SEALED_DIGITS));
    }
    return Collections.unmodifiableSet(origins);
  }

  private static void requireNoPage(Set<Origin> origins) {
    if (origins.contains(Origin.SEALED_DIGITS)) {
      throw Tids.noPages();
    }
  }

  private static boolean dissectsTid(RexCall call, Set<Origin> ofFirstOperand) {
    return ofFirstOperand.contains(Origin.TID_TEXT)
        && (type(call.getType()).kind() == TypeKind.POINT
            || DISSECTING.matcher(call.getOperator().getName()).matches());
  }

  /// Whether the call reads a page's number from the text of a `ctid`, or gives such a text one.
  private static boolean asksForPage(RexCall call, TypeKind result, Set<Origin> origins) {
    if (!origins.contains(Origin.CTID) && !origins.contains(Origin.SEALED_CTID)) {
      return false;
    }
    // The digits of a sealed ctid are random, and their order is refused anyway.
    boolean parses =
        origins.contains(Origin.CTID)
            && call.isA(SqlKind.CAST)
            && result.category() == 'N'
            && type(call.getOperands().getFirst().getType()).kind().category() == 'S';
    return parses
        || result == TypeKind.POINT
        || (result == TypeKind.BOOLEAN
            && Each.any(call.getOperands(), SystemValueUses::isPageText));
  }

  private static boolean isPageText(RexNode value) {
    return RexUtil.removeCast(value) instanceof RexLiteral literal
        && literal.getValue() instanceof NlsString text
        && text.getValue().matches("\\(\\d{1,10},([1-9]\\d*\\)|%)");
  }

  private static boolean comparesOrder(SqlOperator operator) {
    return switch (operator) {
      case SqlQuantifyOperator some -> some.comparisonKind.belongsTo(SqlKind.ORDER_COMPARISON);
      case QuantifiedOperator any -> any.symbol().matches("[<>]=?");
      default -> operator.getName().matches("[<>]=?");
    };
  }

  private static void requireOrder(Set<Origin> origins) {
    if (origins.contains(Origin.XMIN)) {
      throw unorderedXmin();
    }
    if (origins.contains(Origin.SEALED_CTID)) {
      throw TidCheck.unordered();
    }
  }

  private static SqlException unorderedXmin() {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "the order of xmin is not supported")
        .withHint(
            "xmin only tells the versions of a row apart. To find changed rows, use a change stream"
                + " or a column with the time of the change.");
  }

  private static void requireNoTransactionId(Set<Origin> origins) {
    if (origins.contains(Origin.TRANSACTION_ID)
        && (origins.contains(Origin.XMIN) || origins.contains(Origin.XMAX))) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "xmin and xmax are not supported as ids of transactions")
          .withHint("To know a transaction's own rows, compare with the xmin of its RETURNING.");
    }
  }

  private static Set<Origin> union(List<Set<Origin>> parts) {
    Set<Origin> all = EnumSet.noneOf(Origin.class);
    parts.forEach(all::addAll);
    return all;
  }

  private static SqlType type(RelDataType type) {
    return TypeFactory.sqlType(type);
  }
}
