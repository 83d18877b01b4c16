package io.massifdb.expression.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NetworkAddressesTest {
  private static final SqlType INET = SqlType.of(TypeKind.INET);
  private static final SqlType CIDR = SqlType.of(TypeKind.CIDR);

  /// In PostgreSQL's order.
  private static final List<String> ORDERED =
      List.of(
          "0.0.0.0/0",
          "9.255.255.255",
          "10.0.0.0/8",
          "10.1.2.3/8",
          "10.0.0.0/16",
          "10.0.0.0",
          "10.1.0.0/16",
          "10.1.0.0",
          "::/0",
          "::",
          "::1",
          "ff00::/8",
          "ff00::1/8");

  @Test
  void bytesOrderAsPostgresql() {
    List<byte[]> datums = new ArrayList<>();
    ORDERED.forEach(text -> datums.add(parse(text)));
    Collections.shuffle(datums, new Random(1));
    datums.sort(Arrays::compareUnsigned);
    assertThat(datums.stream().map(it -> NetworkAddresses.format(it, false)))
        .containsExactlyElementsOf(ORDERED);
  }

  @Test
  void theWireFormComesBack() {
    for (String text : ORDERED) {
      byte[] datum = parse(text);
      byte[] wire = BinaryFormat.encode(datum, INET);
      assertThat(BinaryFormat.decode(wire, INET)).isEqualTo(datum);
    }
  }

  @Test
  void theWireFormOfAHostIsNoNetwork() {
    byte[] wire = BinaryFormat.encode(parse("10.1.2.3/8"), INET);
    assertThatThrownBy(() -> BinaryFormat.decode(wire, CIDR))
        .isInstanceOfSatisfying(
            SqlException.class,
            error -> assertThat(error.state()).isEqualTo(SqlState.INVALID_BINARY_REPRESENTATION));
  }

  private static byte[] parse(String text) {
    return (byte[]) TextParser.parse(text, INET, EvaluationContext.NONE);
  }
}
