package io.massifdb.expression.inverted;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NetworkAddresses;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// One term for an `inet` or `cidr`: its version, its network and the length of that. The networks
/// within another are thus one span, and those around it one term for each shorter length.
public final class NetworkTerms implements TermScheme {
  private static final Set<String> OPERATORS = Set.of("=", "<<", "<<=", ">>", ">>=", "&&");

  public static boolean accepts(SqlType type) {
    return type.kind() == TypeKind.INET || type.kind() == TypeKind.CIDR;
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    byte[] datum = (byte[]) value;
    terms.accept(term(NetworkAddresses.address(datum), NetworkAddresses.bits(datum)));
  }

  private static byte[] term(byte[] address, int bits) {
    return Arrays.copyOf(NetworkAddresses.of(address, bits), address.length + 2);
  }

  @Override
  public boolean supports(Operator operator) {
    return OPERATORS.contains(operator.name()) && accepts(operator.operand());
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    byte[] address = NetworkAddresses.address((byte[]) operand);
    int bits = NetworkAddresses.bits((byte[]) operand);
    return switch (operator.nameWithColumnFirst()) {
      case "=" -> TermQuery.term(term(address, bits));
      case "<<", "<<=" -> within(address, bits);
      case ">>", ">>=" -> around(address, bits);
      default -> TermQuery.or(List.of(within(address, bits), around(address, bits)));
    };
  }

  private static TermQuery within(byte[] address, int bits) {
    byte[] last = address.clone();
    for (int bit = bits; bit < Byte.SIZE * last.length; bit++) {
      last[bit / Byte.SIZE] |= (byte) (0x80 >> (bit % Byte.SIZE));
    }
    return TermQuery.span(term(address, bits), term(last, Byte.SIZE * last.length));
  }

  private static TermQuery around(byte[] address, int bits) {
    return TermQuery.or(
        IntStream.rangeClosed(0, bits)
            .mapToObj(length -> TermQuery.term(term(address, length)))
            .toList());
  }
}
