package io.massifdb.expression.inverted;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// A term for each element that is not NULL, and the empty term for an empty array.
public final class ArrayTerms implements TermScheme {
  private static final Set<String> OPERATORS = Set.of("@>", "<@", "&&", "=");
  private static final byte[] EMPTY = {};

  /// Rejects arrays of object references, because a restore renumbers the objects.
  public static boolean accepts(SqlType type) {
    return type.isArray() && KeyCodec.isSupported(type) && !refersToObjects(type);
  }

  private static boolean refersToObjects(SqlType type) {
    SqlType element = type.isArray() ? type.elementType() : type;
    RowType row = element.row();
    return row == null
        ? element.kind().catalogName().startsWith("reg")
        : row.types().stream().anyMatch(ArrayTerms::refersToObjects);
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    ArrayValue array = (ArrayValue) value;
    if (array.isEmpty()) {
      terms.accept(EMPTY);
    }
    for (Object element : array.values()) {
      if (element != null) {
        terms.accept(ScalarTerms.key(element, type.elementType()));
      }
    }
  }

  @Override
  public boolean supports(Operator operator) {
    return OPERATORS.contains(operator.name()) && operator.operand().sameKind(operator.column());
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    List<TermQuery> elements = new ArrayList<>();
    terms(operand, operator.column(), term -> elements.add(TermQuery.term(term)));
    boolean empty = ((ArrayValue) operand).isEmpty();
    return switch (operator.nameWithColumnFirst()) {
      case "@>" -> empty ? TermQuery.ALL : TermQuery.and(elements);
      case "&&" -> empty ? TermQuery.NONE : TermQuery.or(elements);
      case "<@" -> TermQuery.or(List.of(TermQuery.term(EMPTY), TermQuery.or(elements)));
      default -> TermQuery.and(elements);
    };
  }
}
