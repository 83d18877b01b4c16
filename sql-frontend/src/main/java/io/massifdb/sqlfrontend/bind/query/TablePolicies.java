package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.TableEntries;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.NlsString;
import org.jspecify.annotations.Nullable;

/// The policies of one table as they hold for one role: the statement's, or the owner of the view
/// through which it reaches the table.
public final class TablePolicies {
  private static final SqlState INFINITE_RECURSION = new SqlState("42P17");

  private final TableDescriptor table;
  private final String schema;
  private final List<Policy> policies;
  private final Rights role;
  private final AccessLog access;
  private final Scope scope;
  private final Binding binding;

  /// A condition that is never NULL, and the error of a row that fails it.
  public record Requirement(RexNode condition, String message) {}

  /// The row being tested, with its wording in error messages.
  public enum Test {
    /// WITH CHECK.
    NEW_ROW("new row", ""),
    /// USING, for a new row that the statement reads.
    RETURNED_ROW("new row", ""),
    CONFLICTING_ROW("new row", " (USING expression)"),
    MERGED_ROW("target row", " (USING expression)");

    private final String row;
    private final String clause;

    Test(String row, String clause) {
      this.row = row;
      this.clause = clause;
    }
  }

  private TablePolicies(
      TableDescriptor table,
      String schema,
      List<Policy> policies,
      Rights role,
      AccessLog access,
      Scope scope) {
    this.table = table;
    this.schema = schema;
    this.policies = policies;
    this.role = role;
    this.access = access;
    this.scope = scope;
    this.binding = scope.binding();
  }

  /// Null when all rows are open to the role.
  ///
  /// @param access in whose name the table is used
  public static @Nullable TablePolicies of(
      TableDescriptor table, String schema, AccessLog access, Scope scope) {
    TableDescriptor today = currentDescriptor(table, scope.binding());
    RowSecurity security = today.properties().security();
    if (!security.has(RowSecurity.Option.ENABLED)) {
      return null;
    }
    Rights user = scope.binding().context().user();
    Owner owner = access.owner();

    Rights role = user == null || owner == null ? user : user.ofViewOwner(owner);
    boolean restricts = role != null && role.isSubjectToPolicies(today);
    scope.binding().user().note(new Access.OnPolicies(table.id(), table.name(), restricts));
    return role != null && restricts
        ? new TablePolicies(table, schema, security.policies(), role, access, scope)
        : null;
  }

  /// Whether the conditions of a view come before all others.
  public static boolean isBarrier(TableDescriptor view, Binding binding) {
    return currentDescriptor(view, binding)
        .properties()
        .security()
        .has(RowSecurity.Option.SECURITY_BARRIER);
  }

  /// Returns the current descriptor. A historical read uses the catalog of its time, but current
  /// security rules apply.
  public static TableDescriptor currentDescriptor(TableDescriptor table, Binding binding) {
    Rights user = binding.context().user();
    return user == null ? table : user.governing(table);
  }

  /// The rows of a scan that the policies of all these commands show.
  public Rows visible(Rows rows, List<Policy.Command> commands) {
    Set<RexNode> conditions = new LinkedHashSet<>();
    Set<List<Policy>> applied = new HashSet<>();
    for (Policy.Command command : commands) {
      // A policy FOR ALL is tested once.
      if (applied.add(Each.filter(policies, it -> it.governs(command, role::has)))) {
        conditions.addAll(conditions(command, false, rows.columns()).values());
      }
    }
    return rows.filter(combined(SqlStdOperatorTable.AND, List.copyOf(conditions)));
  }

  /// Returns the row's conditions: the permissive policies combined, then each restrictive one.
  public List<Requirement> requirements(Policy.Command command, Test test, List<Column> row) {
    List<Requirement> all = new ArrayList<>();
    conditions(command, test == Test.NEW_ROW, row)
        .forEach((name, condition) ->
            all.add(
                new Requirement(
                    binding.test(SqlStdOperatorTable.IS_TRUE, condition),
                    "%s violates row-level security policy%s%s for table \"%s\""
                        .formatted(
                            test.row,
                            name.isEmpty() ? "" : " \"" + name + "\"",
                            test.clause,
                            table.name()))));
    return all;
  }

  /// The value if the existing row passes the policies of these commands, else an error.
  public RexNode guarded(
      RexNode value, List<Policy.Command> commands, Test test, List<Column> row) {
    List<Requirement> all = new ArrayList<>();
    commands.forEach(command -> all.addAll(requirements(command, test, row)));
    return guarded(value, all, SqlState.INSUFFICIENT_PRIVILEGE, binding);
  }

  /// The value, which is computed only after all requirements have held, one after the other.
  public static RexNode guarded(
      RexNode value, List<Requirement> requirements, SqlState state, Binding binding) {
    if (requirements.isEmpty()) {
      return value;
    }
    SqlType type = TypeFactory.sqlType(value.getType());
    List<RexNode> alternatives = new ArrayList<>();
    for (Requirement each : requirements) {
      alternatives.add(binding.test(SqlStdOperatorTable.NOT, each.condition()));
      alternatives.add(
          binding.call(
              type,
              new ResolvedOperator(refusal(type, state)),
              List.of(text(each.message(), binding))));
    }
    alternatives.add(value);
    return binding.call(type, SqlStdOperatorTable.CASE, alternatives);
  }

  private static RexNode text(String value, Binding binding) {
    return binding.call(
        SqlType.TEXT,
        SqlStdOperatorTable.CAST,
        List.of(binding.rex().makeCharLiteral(new NlsString(value, null, null))));
  }

  /// Raises its argument as an error, in the place of a value of the type.
  private static Function refusal(SqlType type, SqlState state) {
    Function.Scalar raise =
        (arguments, _) -> {
          throw new SqlException(state, String.valueOf(arguments[0]));
        };
    return new Function(
        "policy_violation",
        List.of(SqlType.TEXT),
        0,
        type,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.VOLATILE, Function.Flag.NO_EFFECT, Function.Flag.GATEWAY_ONLY),
        raise);
  }

  /// Returns each restrictive policy's condition by name, and the combined permissive ones under
  /// the empty name.
  private SortedMap<String, RexNode> conditions(
      Policy.Command command, boolean ofNewRow, List<Column> row) {
    SortedMap<String, RexNode> conditions = new TreeMap<>();
    List<RexNode> permissive = new ArrayList<>();
    for (Policy policy : policies) {
      String sql = ofNewRow && policy.checkSql() != null ? policy.checkSql() : policy.usingSql();
      if (sql != null && policy.governs(command, role::has)) {
        RexNode condition = bind(policy, sql, row);
        if (policy.permissive()) {
          permissive.add(condition);
        } else {
          conditions.put(policy.name(), condition);
        }
      }
    }
    conditions.put(
        "",
        permissive.isEmpty()
            ? binding.rex().makeLiteral(false)
            : combined(SqlStdOperatorTable.OR, permissive));
    return conditions;
  }

  private RexNode combined(SqlOperator operator, List<RexNode> conditions) {
    // Calcite wants no AND right below an AND.
    return conditions.size() == 1
        ? conditions.getFirst()
        : binding.call(
            SqlType.BOOLEAN, operator, List.copyOf(RexUtil.flatten(conditions, operator)));
  }

  /// Today's policy may name a routine, a table or a column that a read of the past does not have.
  private void requireObjectsOf(Policy policy, String sql) {
    CatalogSnapshot catalog = binding.context().catalog();
    if (role.catalog().version() <= catalog.version()) {
      return;
    }
    for (StoredText.Reference reference : StoredText.references(sql)) {
      Relation then =
          reference.objectId() == 0 ? table : catalog.relation(reference.objectId()).orElse(null);
      if (then == null
          ? role.catalog().relation(reference.objectId()).isPresent()
          : reference.columnId() > 0
              && then instanceof TableDescriptor other
              && other.findColumn(reference.columnId()).isEmpty()) {
        throw inapplicable(policy, "uses an object that did not exist then");
      }
    }
  }

  /// Today's policy spells labels and fields as today's catalog does.
  private String inTransaction(Policy policy, String sql) {
    requireObjectsOf(policy, sql);
    Definition condition =
        new Definition(
            currentDescriptor(table, binding),
            Definition.Kind.POLICY_USING,
            policies.indexOf(policy),
            sql);
    return role.textOf(condition)
        .orElseThrow(() -> inapplicable(policy, "depends on a name that had another meaning then"));
  }

  private SqlException inapplicable(Policy policy, String reason) {
    return new SqlException(
            SqlState.INSUFFICIENT_PRIVILEGE, "cannot apply an access rule to a read of the past")
        .withDetail(
            "Policy \"%s\" of table \"%s\" %s.".formatted(policy.name(), table.name(), reason));
  }

  /// A policy may read each column of its row; its sub-queries take the role's privileges.
  private RexNode bind(Policy policy, String stored, List<Column> row) {
    String sql = inTransaction(policy, stored);
    if (!binding.openPolicies().add(policy.id())) {
      throw new SqlException(
          INFINITE_RECURSION,
          "infinite recursion detected in policy for relation \"" + table.name() + "\"");
    }
    try {
      RangeEntry entry =
          TableEntries.of(
              table.name(),
              null,
              row,
              new RangeEntry.Stored(table.id(), schema, table, AccessLog.NONE),
              scope);
      // Share the statement's query level, so that the row's columns are not outer references.
      Scope inside =
          new Scope(
              binding, null, scope.level(), Namespace.of(entry), Map.of(), Clause.POLICY, access);
      Expr condition = SqlParser.parseExpression(sql).node();
      return binding.ofStored(() -> new ExpressionBinder(inside).condition(condition, "POLICY"));
    } finally {
      binding.openPolicies().remove(policy.id());
    }
  }
}
