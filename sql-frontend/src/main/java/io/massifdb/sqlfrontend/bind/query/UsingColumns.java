package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.expression.Comparisons;
import io.massifdb.sqlfrontend.bind.expression.OperatorCalls;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// The columns that USING or NATURAL compares and merges. A merged column is that of the left side,
/// of the right one for RIGHT, and the first of both that is not NULL for FULL.
final class UsingColumns {
  private final FromItem.Join join;
  private final Scope scope;
  private final Binding binding;
  private final List<Resolutions.Merged> merged = new ArrayList<>();
  private final List<Attribute> others = new ArrayList<>();
  private final List<RexNode> equalities = new ArrayList<>();

  UsingColumns(FromItem.Join join, Namespace left, Namespace right, Scope scope) {
    this.scope = scope;
    this.join = join;
    this.binding = scope.binding();
    Set<String> names = new LinkedHashSet<>();
    for (String name : join.using()) {
      if (!names.add(name)) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN,
            "column name \"" + name + "\" appears more than once in USING clause");
      }
    }
    if (join.natural()) {
      left.columns().stream()
          .map(Attribute::name)
          .filter(name -> !right.find(right.columns(), name).isEmpty())
          .forEach(names::add);
    }
    Set<Attribute> compared = Collections.newSetFromMap(new IdentityHashMap<>());
    for (String name : names) {
      Attribute first = only(left, name, "left");
      Attribute second = only(right, name, "right");
      compared.addAll(List.of(first, second));
      add(first, second);
    }
    Stream.concat(left.columns().stream(), right.columns().stream())
        .filter(it -> !compared.contains(it))
        .forEach(others::add);
    binding.resolutions().noteMerged(join, merged);
  }

  private static Attribute only(Namespace side, String name, String which) {
    List<Attribute> found = side.find(side.columns(), name);
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw found.isEmpty()
        ? new SqlException(
            SqlState.UNDEFINED_COLUMN,
            "column \"%s\" specified in USING clause does not exist in %s table"
                .formatted(name, which))
        : new SqlException(
            SqlState.AMBIGUOUS_COLUMN,
            "common column name \"%s\" appears more than once in %s table".formatted(name, which));
  }

  private void add(Attribute left, Attribute right) {
    Value first = Value.of(left.read(0));
    Value second = Value.of(right.read(0));
    SqlType type = Coercion.common("JOIN/USING", List.of(first, second));
    OperatorCalls.requireBuiltIn("JOIN/USING", "=", first, second, scope);
    equalities.add(new Comparisons(binding).binary("=", first, second, 0));
    // An inner join takes the side that needs no conversion.
    boolean ofRight =
        join.kind() == FromItem.Join.Kind.RIGHT
            || (join.kind() == FromItem.Join.Kind.INNER
                && !first.type().equals(type)
                && second.type().equals(type));
    Attribute kept = ofRight ? right : left;
    boolean full = join.kind() == FromItem.Join.Kind.FULL;
    IntFunction<RexNode> reader =
        position ->
            full
                ? binding.call(
                    type,
                    SqlStdOperatorTable.COALESCE,
                    List.of(read(left, type, position), read(right, type, position)))
                : read(kept, type, position);
    Attribute column = new Attribute(left.name(), join, full ? null : kept.origin(), true, reader);
    merged.add(new Resolutions.Merged(left, right, column));
  }

  private RexNode read(Attribute side, SqlType type, int position) {
    return new Coercion(binding).explicit(Value.of(side.read(position)), type, position);
  }

  RexNode condition() {
    return new Comparisons(binding).and(equalities);
  }

  /// The columns in the order of `*`: merged ones first.
  List<Attribute> columns() {
    return Stream.concat(merged.stream().map(Resolutions.Merged::column), others.stream()).toList();
  }
}
