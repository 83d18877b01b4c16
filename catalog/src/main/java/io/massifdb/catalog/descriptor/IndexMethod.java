package io.massifdb.catalog.descriptor;

import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.ScalarTerms;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.registry.OperatorClasses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What makes an index an inverted one.
///
/// @param name of the access method. `btree` and `hash` only for an exclusion constraint
/// @param classes the operator class of each key column; empty for `btree` and `hash`
/// @param options storage parameters as `name=value`, which are shown and have no effect
/// @param operators of an exclusion constraint, one for each key column; else empty
public record IndexMethod(
    String name, List<String> classes, List<String> options, List<String> operators) {
  public IndexMethod {
    classes = List.copyOf(classes);
    options = List.copyOf(options);
    operators = List.copyOf(operators);
  }

  /// Whether an index of this access method is inverted, whatever it is for.
  public static boolean isInverted(String name) {
    return List.of("gin", "gist", "spgist", "brin").contains(name);
  }

  public Map<String, String> optionValues() {
    Map<String, String> values = new LinkedHashMap<>();
    for (String option : options) {
      int equals = option.indexOf('=');
      values.put(option.substring(0, equals), option.substring(equals + 1));
    }
    return values;
  }

  public boolean excludes() {
    return !operators.isEmpty();
  }

  /// That of the key column at a place; null for `btree` and `hash`.
  public @Nullable OperatorClass operatorClass(int place) {
    return classes.isEmpty() ? null : OperatorClasses.named(name, classes.get(place)).orElseThrow();
  }

  public TermScheme scheme(int place) {
    OperatorClass named = operatorClass(place);
    return named == null ? ScalarTerms.SCHEME : named.scheme();
  }
}
