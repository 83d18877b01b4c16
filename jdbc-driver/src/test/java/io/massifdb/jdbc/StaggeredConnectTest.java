package io.massifdb.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaggeredConnectTest {
  private static final HostAddress A = new HostAddress("a", 1);
  private static final HostAddress B = new HostAddress("b", 1);

  private static SQLException refused() {
    return new SQLException("refused", "08001");
  }

  @Test
  void aRefusalOfAllHostsNamesThemInOrder() throws SQLException {
    for (long stagger : new long[] {0, 50}) {
      StaggeredConnect connect =
          new StaggeredConnect(
              List.of(A, B),
              stagger,
              host -> {
                throw refused();
              });
      assertThat(connect.connect()).isNull();
      assertThat(connect.failedHosts).containsExactly(A, B);
    }
  }

  @Test
  void aWrongPasswordIsNotTriedElsewhere() {
    StaggeredConnect connect =
        new StaggeredConnect(
            List.of(A, B),
            1_000,
            host -> {
              throw new SQLException("wrong password for " + host, "28P01");
            });
    assertThatThrownBy(connect::connect).hasMessage("wrong password for a:1");
  }
}
