package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.result.Access;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlOperator;
import org.jspecify.annotations.Nullable;

/// The state that all scopes share during one pass over a statement.
public final class Binding {
  private final BindContext context;
  private final RelOptCluster cluster;
  private final Resolutions resolutions;
  private final Parameters parameters;
  private final Set<Access> accesses = new LinkedHashSet<>();
  private final Map<Long, NamedQuery> views = new HashMap<>();
  private final Set<Long> openPolicies = new HashSet<>();
  private final RoutineUses routines = new RoutineUses();
  private final CodePointCollations codePointCollations;
  private final SystemColumnUses systemColumns = new SystemColumnUses();
  private boolean callsWritingFunction;
  private int restrictedCalls;
  private boolean lenient;
  private @Nullable QueryLevel statement;
  private int ids;
  private int steps;
  private int copiedNodes;
  private int depth;
  private int deepest;

  public Binding(BindContext context, RelOptCluster cluster, Resolutions resolutions) {
    this.context = context;
    this.cluster = cluster;
    this.resolutions = resolutions;
    this.parameters = new Parameters(context.parameterTypes());
    this.codePointCollations = new CodePointCollations(context.catalog());
  }

  public BindContext context() {
    return context;
  }

  public RelOptCluster cluster() {
    return cluster;
  }

  public RexBuilder rex() {
    return cluster.getRexBuilder();
  }

  public TypeFactory types() {
    return (TypeFactory) cluster.getTypeFactory();
  }

  public Resolutions resolutions() {
    return resolutions;
  }

  public CodePointCollations codePointCollations() {
    return codePointCollations;
  }

  public SystemColumnUses systemColumns() {
    return systemColumns;
  }

  public Parameters parameters() {
    return parameters;
  }

  /// Whether to accept the few forms that PostgreSQL refuses but that a stored definition may have,
  /// such as an all-NULL column that is used as a number.
  public boolean isLenient() {
    return lenient;
  }

  /// Binds the text of a stored definition: by PostgreSQL's rules if it follows them, and otherwise
  /// [leniently](#isLenient). A view must stay readable, whenever it was created.
  public <T> T ofStored(Supplier<T> work) {
    try {
      return work.get();
    } catch (SqlException e) {
      if (lenient || !isRefusal(e)) {
        throw e;
      }
      resolutions.forgetConversions();
      lenient = true;
      try {
        return work.get();
      } catch (SqlException second) {
        throw isRefusal(second) ? e : second;
      } finally {
        lenient = false;
      }
    }
  }

  private static boolean isRefusal(SqlException e) {
    return e.state().code().startsWith("42") || e.state().equals(SqlState.FEATURE_NOT_SUPPORTED);
  }

  /// The first root is that of the statement's own text.
  QueryLevel newRoot() {
    QueryLevel root = new QueryLevel(0);
    if (statement == null) {
      statement = root;
    }
    return root;
  }

  boolean isStatement(QueryLevel outermost) {
    return outermost.equals(statement);
  }

  /// The current user's access log.
  public AccessLog user() {
    return new AccessLog(accesses, null);
  }

  public List<Access> accesses() {
    return List.copyOf(accesses);
  }

  public RoutineUses routines() {
    return routines;
  }

  /// Records a routine call. Any routine may call one that writes, regardless of its declared
  /// volatility.
  public void noteRoutine() {
    callsWritingFunction = true;
  }

  /// Records the call of a function of the library, which needs a privilege.
  public void noteFunction(Function function) {
    accesses.add(new Access.OnFunction(function));
    resolutions.noteCall(function);
    Installations installed =
        new CatalogExtensions(context.catalog(), context.databaseId()).installations();
    if (!installed.privileges(function).containsAll(RoutineDescriptor.OF_EVERYBODY)) {
      restrictedCalls++;
    }
  }

  /// Counts the calls so far of functions of the library that not every role may call.
  public int restrictedCalls() {
    return restrictedCalls;
  }

  public void noteWritingFunction() {
    accesses.add(new Access.LargeObjectWrite());
    callsWritingFunction = true;
  }

  public boolean callsWritingFunction() {
    return callsWritingFunction;
  }

  /// The views that the statement has read so far, by id.
  public Map<Long, NamedQuery> views() {
    return views;
  }

  /// The ids of the policies whose conditions are being bound.
  public Set<Long> openPolicies() {
    return openPolicies;
  }

  public String stepName(String prefix) {
    return prefix + "#" + steps++;
  }

  /// Returns an id that is unique within the statement.
  public int newId() {
    return ids++;
  }

  public RexNode call(
      SqlType type, boolean nullable, SqlOperator operator, List<RexNode> operands) {
    return rex().makeCall(types().type(type, nullable), operator, operands);
  }

  /// A call that gives NULL only if an operand is NULL.
  public RexNode call(SqlType type, SqlOperator operator, List<RexNode> operands) {
    boolean nullable = false;
    for (RexNode operand : operands) {
      nullable |= operand.getType().isNullable();
    }
    return call(type, nullable, operator, operands);
  }

  /// Builds a test that is never NULL, such as `IS NULL` or `IS TRUE`.
  public RexNode test(SqlOperator operator, RexNode... operands) {
    return call(SqlType.BOOLEAN, false, operator, List.of(operands));
  }

  public RexNode nullOf(SqlType type) {
    return rex().makeNullLiteral(types().type(type, true));
  }

  public RexNode integer(long value, SqlType type) {
    return rex().makeExactLiteral(BigDecimal.valueOf(value), types().type(type, false));
  }

  /// Binds a query inside another; every later stage recurses as deep.
  public <T> T nested(Supplier<T> query) {
    checkDepth(1);
    depth++;
    try {
      return query.get();
    } finally {
      depth--;
    }
  }

  /// Checks the depth limit when the current query reads a query of `levels` levels.
  public void checkDepth(int levels) {
    deepest = Math.max(deepest, depth + levels);
    if (depth + levels > Limits.QUERY_DEPTH + 1) {
      throw Limits.tooDeep("Queries, CTEs and views", Limits.QUERY_DEPTH);
    }
  }

  /// How many levels of queries the work binds or reads.
  public int levelsOf(Runnable work) {
    int before = deepest;
    deepest = depth;
    work.run();
    int levels = deepest - depth;
    deepest = Math.max(before, deepest);
    return levels;
  }

  /// Counts the nodes of a CTE or view that is bound again for another reader, and enforces the
  /// limit.
  public void noteCopy(int nodes) {
    copiedNodes += nodes;
    if (copiedNodes > Limits.COPIED_NODES) {
      throw Limits.tooManyCopies();
    }
  }
}
