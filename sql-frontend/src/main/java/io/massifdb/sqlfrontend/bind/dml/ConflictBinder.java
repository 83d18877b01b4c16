package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.query.TablePolicies;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.NlsString;
import org.jspecify.annotations.Nullable;

/// Binds ON CONFLICT.
final class ConflictBinder {
  private final Statement.OnConflict conflict;
  private final DmlTarget target;
  private final TableDescriptor table;
  private final Scope scope;
  private final DmlTarget.Row existing;

  private final IndexConstants constants = new IndexConstants();

  /// The stamp of the existing row; null unless the clause reads its `xmin` or `ctid`.
  private @Nullable Column stamp;

  private record Candidate(IndexDescriptor index, Set<RexNode> keys, List<RexNode> conditions) {}

  /// The parts of an index key that a conflict target may omit.
  private enum Omitted {
    NOTHING,
    COLLATION,
    OPERATOR_CLASS
  }

  ConflictBinder(Statement.OnConflict conflict, DmlTarget target, Scope scope) {
    this.conflict = conflict;
    this.target = target;
    this.table = target.table();
    this.scope = scope;
    this.existing = target.stampedInput(scope, this::readStamp);
  }

  private RexNode readStamp() {
    if (stamp == null) {
      RelOptCluster cluster = scope.binding().cluster();
      InputRow stamped = new InputRow(cluster, Scans.rowType(cluster, StampColumn.addTo(table)));
      stamp = scope.rows(stamped).columns().getLast();
    }
    return stamp.read();
  }

  BoundStatement.ConflictClause bind() {

    SqlIdentifier constraint = conflict.constraint();
    IndexDescriptor arbiter =
        constraint != null ? named(constraint) : conflict.target().isEmpty() ? null : inferred();
    List<Statement.Assignment> update = conflict.update();
    if (target.isDefinition()) {
      if (constraint != null) {
        scope.binding().resolutions().noteArbiter(conflict, requireNonNull(arbiter));
      }
      return new BoundStatement.ConflictClause(arbiter, update == null ? null : update(update));
    }
    if (arbiter != null) {
      target.policies().noteRead();
      if (constraint != null) {
        target.noteKeysRead(arbiter);
      }
    }

    if (arbiter != null && arbiter.excludes() && update != null) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "ON CONFLICT DO UPDATE not supported with exclusion constraints");
    }
    return new BoundStatement.ConflictClause(arbiter, update == null ? null : update(update));
  }

  private IndexDescriptor named(SqlIdentifier constraint) {
    long oid = StoredText.constraintOid(constraint.getSimple());
    return table.allIndexes().stream()
        .filter(index ->
            index.constraint()
                && (oid != 0 ? index.oid() == oid : index.name().equals(constraint.getSimple())))
        .findFirst()
        .orElseThrow(() ->
            Errors.at(
                constraint,
                SqlState.UNDEFINED_OBJECT,
                "constraint \"%s\" for table \"%s\" does not exist"
                    .formatted(constraint.getSimple(), table.name())));
  }

  /// The unique index with these keys, whose predicate has no condition that the statement's lacks.
  /// A definition needs no such index yet, and then gets null.
  private @Nullable IndexDescriptor inferred() {
    Scope ofTable = TableExpressions.scope(table, existing.rows().columns(), scope);
    List<Candidate> candidates = new ArrayList<>();
    // A target that names no collation matches an index of any, but an exact match comes first.
    boolean collated =
        Each.any(conflict.target(), it -> it.expression().node() instanceof Expr.Collate);
    for (Omitted omitted : collated ? List.of(Omitted.NOTHING) : List.of(Omitted.values())) {
      for (IndexDescriptor index : table.allIndexes()) {
        if (index.unique() || index.isDeferrableKey()) {
          String condition = index.predicateSql();
          List<RexNode> conditions =
              condition == null ? List.of() : conjuncts(TableExpressions.parse(condition), ofTable);
          candidates.add(new Candidate(index, keys(index, ofTable, omitted), conditions));
        }
      }
    }
    Scope own = scope.seeing(Namespace.of(existing.entry()));
    ExpressionBinder keys = new ExpressionBinder(own.in(Clause.INDEX));
    Set<RexNode> wanted = new HashSet<>();
    conflict.target().forEach(it -> wanted.add(canonical(keys.bind(it.expression().node()).rex())));
    Set<RexNode> withClasses = new HashSet<>();
    if (!target.isDefinition()) {
      conflict
          .target()
          .forEach(it -> withClasses.add(canonical(keys.bind(withOperatorClass(it)).rex())));
    }
    List<RexNode> given = List.of();
    Statement.Expression predicate = conflict.predicate();
    if (predicate != null) {
      given = conjuncts(predicate.node(), own);
    }
    for (Set<RexNode> each :
        target.isDefinition() ? List.of(wanted) : List.of(withClasses, wanted)) {
      for (Candidate candidate : candidates) {
        if (each.equals(candidate.keys) && given.containsAll(candidate.conditions)) {
          return candidate.index;
        }
      }
    }
    if (target.isDefinition()) {
      return null;
    }
    throw new SqlException(
        SqlState.INVALID_COLUMN_REFERENCE,
        "there is no unique or exclusion constraint matching the ON CONFLICT specification");
  }

  private List<RexNode> conjuncts(Expr predicate, Scope scope) {
    return RelOptUtil.conjunctions(
        canonical(
            new ExpressionBinder(scope.in(Clause.INDEX_PREDICATE)).condition(predicate, "WHERE")));
  }

  /// Normalizes the constants as an index's definition stores them.
  private RexNode canonical(RexNode expression) {
    return expression.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            if (call.getKind() == SqlKind.CAST
                && call.operands.getFirst() instanceof RexLiteral literal
                && literal.getValue() instanceof NlsString text) {
              String value =
                  constants.spelled(text.getValue(), TypeFactory.sqlType(call.getType()).asRead());
              return call.clone(
                  call.getType(),
                  List.of(scope.binding().rex().makeCharLiteral(new NlsString(value, null, null))));
            }
            return super.visitCall(call);
          }
        });
  }

  private Set<RexNode> keys(IndexDescriptor index, Scope ofTable, Omitted omitted) {
    Set<RexNode> keys = new HashSet<>();
    for (int id : index.columnIds()) {
      ColumnDescriptor column = table.column(id);
      int place = table.publicColumns().indexOf(column);
      if (column.hidden() && column.isGenerated()) {
        Expr expression = TableExpressions.parse(requireNonNull(column.defaultSql()));
        if (omitted == Omitted.OPERATOR_CLASS) {
          expression = withoutOperatorClass(expression, ofTable);
        }
        if (omitted != Omitted.NOTHING && expression instanceof Expr.Collate collated) {
          expression = collated.operand();
        }
        keys.add(canonical(new ExpressionBinder(ofTable.in(Clause.INDEX)).bind(expression).rex()));
      } else if (place >= 0) {
        keys.add(existing.rows().columns().get(place).read());
      } else {
        return Set.of();
      }
    }
    return Collections.unmodifiableSet(keys);
  }

  /// An index stores an operator class with another equality as a cast to the class's type.
  private static Expr withOperatorClass(Statement.IndexElement element) {
    Expr key = element.expression().node();
    SqlIdentifier named = element.operatorClass();
    return switch (named == null ? "" : named.names.getLast()) {
      case "text_ops", "text_pattern_ops", "varchar_ops", "varchar_pattern_ops" ->
          new Expr.Cast(key, SqlType.TEXT, 0);
      case "bpchar_ops", "bpchar_pattern_ops" -> new Expr.Cast(key, SqlType.of(TypeKind.CHAR), 0);
      default -> key;
    };
  }

  private static Expr withoutOperatorClass(Expr key, Scope ofTable) {
    if (!(key instanceof Expr.Cast cast) || cast.type().typmod() >= 0) {
      return key;
    }
    TypeKind from =
        new ExpressionBinder(ofTable.in(Clause.INDEX)).bind(cast.operand()).type().kind();
    TypeKind to = cast.type().kind();
    boolean isClass =
        (from == TypeKind.CITEXT && to == TypeKind.TEXT)
            || ((from == TypeKind.TEXT || from == TypeKind.VARCHAR) && to == TypeKind.CHAR);
    return isClass ? cast.operand() : key;
  }

  private BoundStatement.ConflictUpdate update(List<Statement.Assignment> written) {
    DmlTarget.Row excluded = target.input("excluded", scope);
    Scope both = scope.seeing(Namespace.of(existing.entry()).plus(Namespace.of(excluded.entry())));
    Map<Column, RexNode> queried = new LinkedHashMap<>();
    Assignments assignments =
        new Assignments(written, target, both, Assignments.into(queried, scope));
    List<RexNode> values = new ArrayList<>(assignments.values());
    Expr where = conflict.where();
    boolean conditional = where != null || target.policies().apply() || target.writesThroughViews();
    if (conditional) {
      RexNode condition =
          where == null
              ? scope.binding().rex().makeLiteral(true)
              : new ExpressionBinder(both.in(Clause.WHERE)).condition(where, "WHERE");
      // Policies and views come first, so that WHERE cannot probe a hidden row.
      values.add(
          target
              .policies()
              .guarded(
                  target.guardedByViews(condition, existing),
                  Policy.Command.UPDATE,
                  TablePolicies.Test.CONFLICTING_ROW,
                  existing.rows().columns()));
    }
    List<Column> others = new ArrayList<>(excluded.rows().columns());
    if (stamp != null) {
      others.add(stamp);
    }
    Rows row = Returning.input(existing.rows().columns(), others, scope);
    return new BoundStatement.ConflictUpdate(
        assignments.columnIds(),
        TableExpressions.of(row.extend(queried), values),
        conditional,
        stamp != null);
  }
}
