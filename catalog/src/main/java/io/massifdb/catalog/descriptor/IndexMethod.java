package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.ScalarTerms;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.nearest.Nearness;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.registry.OperatorClasses;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The access method of an inverted index or a vector index.
///
/// @param name `btree` and `hash` occur only for an exclusion constraint
/// @param classes the operator class of each key column; empty for `btree` and `hash`
/// @param options storage parameters, of which only a vector index heeds some
/// @param operators one for each key column of an exclusion constraint; otherwise empty
/// @param withoutOverlaps whether the exclusion constraint is a key whose last column is a period
public record IndexMethod(
    String name,
    List<String> classes,
    OptionList options,
    List<String> operators,
    boolean withoutOverlaps) {
  public IndexMethod {
    classes = List.copyOf(classes);

    operators = List.copyOf(operators);
  }

  /// Whether the access method makes an inverted index or a vector index.
  public static boolean isUnordered(String name) {
    return List.of("gin", "gist", "spgist", "brin", "bloom").contains(name)
        || VectorClasses.isMethod(name);
  }

  public boolean isForVectors() {
    return VectorClasses.isMethod(name);
  }

  public IndexMethod withOptions(OptionList changed) {
    return new IndexMethod(name, classes, changed, operators, withoutOverlaps);
  }

  public IndexMethod withClasses(List<String> changed) {
    return new IndexMethod(name, changed, options, operators, withoutOverlaps);
  }

  public IndexMethod asTemporalKey() {
    return new IndexMethod(name, classes, options, operators, true);
  }

  public boolean excludes() {
    return !operators.isEmpty();
  }

  /// Returns null for `btree` and `hash`.
  public @Nullable OperatorClass operatorClass(int place) {
    return classes.isEmpty() ? null : OperatorClasses.named(name, classes.get(place)).orElseThrow();
  }

  public TermScheme scheme(int place) {
    OperatorClass named = operatorClass(place);
    return named == null ? ScalarTerms.SCHEME : (TermScheme) named.scheme();
  }

  /// The distance of a vector index.
  public Nearness nearness() {
    return (Nearness) requireNonNull(operatorClass(0)).scheme();
  }
}
