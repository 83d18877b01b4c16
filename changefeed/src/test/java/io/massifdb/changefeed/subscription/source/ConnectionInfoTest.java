package io.massifdb.changefeed.subscription.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionInfoTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        " host = one,::1 port=7,8 password='se cr\\'et' dbname=a\\ b",
        "postgresql://:se%20cr%27et@one:7,[::1]:8/a%20b",
        "postgres://one:7,[::1]:8?dbname=a%20b&p%61ssword=se%20cr'et"
      })
  void everyFormMeansTheSameAndPrintsNoPassword(String text) {
    ConnectionInfo info = ConnectionInfo.parse(text);
    assertThat(info.value("password")).isEqualTo("se cr'et");
    assertThat(info.addresses())
        .containsExactly(
            new ConnectionInfo.Address("one", 7), new ConnectionInfo.Address("::1", 8));
    assertThat(info).hasToString("host=one,::1 port=7,8 dbname='a b'");
  }

  @Test
  void aPasswordInTheQueryMayHoldAnAtSign() {
    assertThat(ConnectionInfo.parse("postgres://one?password=a@b")).hasToString("host=one");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password='secret",
        "password=a secret",
        "host=one/?secret=1",
        "host=a,b port=1,2,3 password=secret",
        "postgres://u:a@secret@one/d",
        "postgres://u:secret%2@one/d",
        "postgres://u:secret/d",
        "host=one user= password=secret",
        "dbname=d,password=secret",
        "dbname=postgres://u:secret@one/d",
        "postgres://one/d&password=secret",
        "postgres://one/d?application_name=a?password=secret",
        "sslmode=secret"
      })
  void anErrorQuotesNothing(String text) {
    assertThatThrownBy(() -> ConnectionInfo.parse(text))
        .hasMessageStartingWith("invalid connection string syntax")
        .hasMessageNotContaining("secret");
  }
}
