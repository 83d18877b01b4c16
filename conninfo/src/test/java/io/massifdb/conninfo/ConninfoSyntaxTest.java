package io.massifdb.conninfo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConninfoSyntaxTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "plain", "a b", "it's", "back\\", "a\nb", "x=y", "wide\u3000", "'"})
  void writtenPairsAreReadBack(String value) throws MalformedConninfoException {
    Map<String, String> values = Map.of("user", value, "password", value);
    assertThat(ConninfoSyntax.parse(ConninfoSyntax.pairs(values))).isEqualTo(values);
  }

  @Test
  void aUriHasListsOfHostsAndPorts() throws MalformedConninfoException {
    assertThat(ConninfoSyntax.parse("postgres://ann:a+%2F@one,[::1]:8/a%40b?ssl=true"))
        .isEqualTo(
            Map.of(
                "host", "one,::1",
                "port", ",8",
                "user", "ann",
                "password", "a+/",
                "dbname", "a@b",
                "sslmode", "require"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password='secret",
        "password=a secret",
        "postgres://u:1/secret@one/d",
        "postgres://u:secret%2@one/d",
        "postgres://one/d?secret"
      })
  void anErrorQuotesNothing(String text) {
    assertThatThrownBy(() -> ConninfoSyntax.parse(text))
        .isInstanceOf(MalformedConninfoException.class)
        .hasMessageNotContaining("secret");
  }
}
