package io.massifdb.sqlfrontend.bind.query;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.system.RowSample;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.jspecify.annotations.Nullable;

/// Binds TABLESAMPLE as a filter over the table's keys; see [RowSample].
final class TableSamples {
  private static final Set<String> METHODS = Set.of("bernoulli", "system");

  /// Draws the seed of a sample without REPEATABLE.
  private static final Function RANDOM =
      requireNonNull(FunctionLibrary.resolve("random", List.of())).function();

  private final Scope scope;
  private final Binding binding;

  TableSamples(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
  }

  /// @param whole the item's rows, whether or not it has TABLESAMPLE
  Source of(FromItem.Table item, Source whole) {
    FromItem.Sample sample = item.sample();
    if (sample == null || item.asOf() != null) {
      return whole;
    }
    RangeEntry entry = whole.names().unjoined().getFirst();
    RangeEntry.Stored relation = entry.relation();
    SystemRelation system = relation == null ? null : relation.system();
    TableDescriptor table = entry.table();
    if (table == null || table.isView()) {
      throw Errors.at(
          item.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          system != null && !system.view()
              ? "TABLESAMPLE is not supported for system tables and sequences"
              : "TABLESAMPLE clause can only be applied to tables and materialized views");
    }
    return new Source(sampled(sample, table, whole.rows()), whole.names());
  }

  /// @param rows have the table's public columns
  private Rows sampled(FromItem.Sample sample, TableDescriptor table, Rows rows) {
    requireMethod(sample);
    binding.resolutions().noteFeature(FormatFeature.TABLE_SAMPLES);
    Expr seed = sample.seed();
    List<RexNode> operands = new ArrayList<>();
    operands.add(once(RowSample.SHARE, sample.arguments().getFirst(), "TABLESAMPLE"));
    operands.add(seed == null ? once(RANDOM, null, "") : once(RowSample.SEED, seed, "REPEATABLE"));
    operands.add(binding.integer(table.id(), SqlType.INT8));
    List<ColumnDescriptor> key =
        Each.map(PartitionTree.rowKey(binding.context().catalog(), table), table::column);
    key.forEach(it -> operands.add(rows.columns().get(table.publicColumns().indexOf(it)).read()));
    Function test = RowSample.test(Each.map(key, ColumnDescriptor::type));
    return rows.filter(binding.call(SqlType.BOOLEAN, new ResolvedOperator(test), operands));
  }

  /// Calls the function in a sub-query, so that a volatile argument is not computed for each row.
  private RexNode once(Function function, @Nullable Expr argument, String construct) {
    Scope inside = scope.child().in(Clause.SAMPLE);
    ExpressionBinder expressions = new ExpressionBinder(inside);
    List<RexNode> operands =
        argument == null
            ? List.of()
            : List.of(
                expressions
                    .coercion()
                    .argument(
                        expressions.bind(argument), function.arguments().getFirst(), construct));
    RexNode value = binding.call(function.result(), new ResolvedOperator(function), operands);
    return RexSubQuery.scalar(Rows.one(inside).project(List.of(value), List.of(function.name())));
  }

  /// Returns the clause for the query that reads one table of the past, or nothing without one.
  /// That query has no access to the values of the statement.
  static String textForPast(FromItem.@Nullable Sample sample) {
    if (sample == null) {
      return "";
    }
    requireMethod(sample);
    Expr seed = sample.seed();
    return " TABLESAMPLE %s (%s)%s"
        .formatted(
            sample.method().getLast(),
            number(sample.arguments().getFirst()),
            seed == null ? "" : " REPEATABLE (" + number(seed) + ")");
  }

  private static String number(Expr argument) {
    if (argument instanceof Expr.Literal literal
        && (literal.kind() == Expr.Literal.Kind.INTEGER
            || literal.kind() == Expr.Literal.Kind.DECIMAL)) {
      return literal.text();
    }
    throw Errors.at(
            argument.position(),
            SqlState.FEATURE_NOT_SUPPORTED,
            "TABLESAMPLE of one table AS OF SYSTEM TIME takes only numbers as arguments")
        .withHint("Let the whole query or transaction read the past.");
  }

  private static void requireMethod(FromItem.Sample sample) {
    List<String> name = sample.method();
    boolean ofCatalog =
        name.size() == 1 || (name.size() == 2 && name.getFirst().equals("pg_catalog"));
    if (!ofCatalog || !METHODS.contains(name.getLast())) {
      throw Errors.at(
          sample.position(),
          SqlState.UNDEFINED_OBJECT,
          "tablesample method " + String.join(".", name) + " does not exist");
    }
    if (sample.arguments().size() != 1) {
      throw Errors.at(
          sample.position(),
          RowSample.INVALID_ARGUMENT,
          "tablesample method %s requires 1 argument, not %d"
              .formatted(String.join(".", name), sample.arguments().size()));
    }
  }
}
