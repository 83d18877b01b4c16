package io.massifdb.expression.inverted;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.Set;
import java.util.function.Consumer;

/// One term for a value, in the order of the values: the classes of btree_gin and btree_gist, and
/// those of BRIN.
public final class ScalarTerms implements TermScheme {
  public static final ScalarTerms SCHEME = new ScalarTerms();

  private static final Set<String> OPERATORS = Set.of("=", "<", "<=", ">", ">=");

  /// Every key of a value begins with the byte between these.
  private static final byte[] BELOW_ALL = {0};

  private static final byte[] ABOVE_ALL = {2};

  private ScalarTerms() {}

  /// Equal values have equal keys, integers of any width too, and no key begins with another.
  static byte[] key(Object value, SqlType type) {
    return new KeyWriter().write(value, new KeyColumn(family(type), false, false)).toBytes();
  }

  /// The widest type whose values are compared in the same way.
  private static SqlType family(SqlType type) {
    SqlType plain = type.withoutModifiers();
    if (plain.equals(SqlType.INT2) || plain.equals(SqlType.INT4)) {
      return SqlType.INT8;
    }
    return plain.equals(SqlType.VARCHAR)
        ? SqlType.TEXT
        : plain.kind() == TypeKind.CIDR ? SqlType.of(TypeKind.INET) : plain;
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    terms.accept(key(value, type));
  }

  @Override
  public boolean supports(Operator operator) {
    return OPERATORS.contains(operator.name())
        && family(operator.column()).equals(family(operator.operand()));
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    byte[] key = key(operand, operator.column());
    return switch (operator.nameWithColumnFirst()) {
      case "<", "<=" -> TermQuery.span(BELOW_ALL, key);
      case ">", ">=" -> TermQuery.span(key, ABOVE_ALL);
      default -> TermQuery.term(key);
    };
  }
}
