package io.massifdb.shell.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateHistoryTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter role a with encrypted password 'x';",
        "create user a PASSWORD /* note */ E'x';",
        "create user a password x;",
        "create user a pasword 'x';",
        "do $$ begin create user a password 'x'; end $$;",
        "\\c postgresql://a:x@host/db",
        "\\c 'user=a password=x'",
        "\\setenv PGPASSWORD x",
        "\\set pw x",
        "update users set password_hash = 'x';"
      })
  void leavesOut(String entry) {
    assertThat(PrivateHistory.mayHoldPassword(entry)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\\password a",
        "select password from users;",
        "create user a;",
        "select 'a';",
        "\\c postgresql://a@host:7432/db"
      })
  void keeps(String entry) {
    assertThat(PrivateHistory.mayHoldPassword(entry)).isFalse();
  }
}
