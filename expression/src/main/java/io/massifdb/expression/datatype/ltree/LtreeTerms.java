package io.massifdb.expression.datatype.ltree;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Indexes paths by two kinds of terms: `p` and the labels, each with a dot behind it, so that a
/// subtree is a prefix; and `l` and one label.
public final class LtreeTerms implements TermScheme {
  /// A path with more has too many ancestors to look each up.
  private static final int ANCESTORS_MAX = 256;

  private LtreeTerms() {}

  public static List<OperatorClass> classes() {
    return List.of(
        new OperatorClass(
            "gist_ltree_ops",
            "gist",
            true,
            "ltree",
            "ltree",
            it -> it.kind() == TypeKind.LTREE,
            new LtreeTerms()),
        new OperatorClass(
            "gist__ltree_ops",
            "gist",
            true,
            "ltree",
            "_ltree",
            it -> it.isArray() && it.elementType().kind() == TypeKind.LTREE,
            new LtreeTerms()));
  }

  private static byte[] path(List<String> labels) {
    return ("p" + String.join(".", labels) + (labels.isEmpty() ? "" : ".")).getBytes(UTF_8);
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    for (String each : LtreeFunctions.elements(value)) {
      List<String> labels = LtreeType.labels(each);
      terms.accept(path(labels));
      labels.forEach(it -> terms.accept(("l" + it).getBytes(UTF_8)));
    }
  }

  @Override
  public boolean supports(Operator operator) {
    return operator.operand().kind() == TypeKind.LTREE
        ? List.of("=", "<@", "@>").contains(operator.name())
        : List.of("~", "?", "@").contains(operator.name());
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    if (operator.name().equals("@")) {
      return query(LabelQuery.parse((String) operand));
    }
    if (operator.operand().kind() != TypeKind.LTREE) {
      return TermQuery.or(
          Each.map(LtreeFunctions.elements(operand), it -> query(PathPattern.parse(it))));
    }
    List<String> labels = LtreeType.labels((String) operand);
    return switch (operator.nameWithColumnFirst()) {
      case "=" -> TermQuery.term(path(labels));
      case "<@" -> TermQuery.prefix(path(labels));
      default ->
          labels.size() > ANCESTORS_MAX
              ? TermQuery.ALL
              : TermQuery.or(
                  IntStream.rangeClosed(0, labels.size())
                      .mapToObj(i -> TermQuery.term(path(labels.subList(0, i))))
                      .toList());
    };
  }

  private static TermQuery query(PathPattern pattern) {
    List<String> fixed = new ArrayList<>();
    List<TermQuery> parts = new ArrayList<>();
    boolean leading = true;
    for (PathPattern.Level level : pattern.levels()) {
      List<LabelPattern> variants = level.variants();
      boolean needed = !level.negated() && level.least() > 0 && !variants.isEmpty();
      leading &=
          needed
              && level.most() == 1
              && variants.size() == 1
              && variants.getFirst().toString().equals(variants.getFirst().name());
      if (leading) {
        fixed.add(variants.getFirst().name());
      } else if (needed) {
        parts.add(TermQuery.or(Each.map(variants, LtreeTerms::query)));
      }
    }
    parts.add(fixed.isEmpty() ? TermQuery.ALL : TermQuery.prefix(path(fixed)));
    return TermQuery.and(parts);
  }

  private static TermQuery query(LabelPattern label) {
    byte[] term = ("l" + label.name()).getBytes(UTF_8);
    return label.anyCase() || label.byWords()
        ? TermQuery.ALL
        : label.prefix() ? TermQuery.prefix(term) : TermQuery.term(term);
  }

  private static TermQuery query(LabelQuery query) {
    return switch (query) {
      case LabelQuery.Word it -> query(it.pattern());
      case LabelQuery.Not _ -> TermQuery.ALL;
      case LabelQuery.Chain it ->
          TermQuery.atLeast(
              it.all() ? it.operands().size() : 1, Each.map(it.operands(), LtreeTerms::query));
    };
  }
}
