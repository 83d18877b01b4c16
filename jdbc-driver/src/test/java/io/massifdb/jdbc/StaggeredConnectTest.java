package io.massifdb.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
      assertThat(connect.connect(0)).isNull();
      assertThat(connect.failedHosts).containsExactly(A, B);
    }
  }

  @Test
  void aSilentHostIsGivenUpWhenThePatienceEnds() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    StaggeredConnect connect =
        new StaggeredConnect(
            List.of(A),
            250,
            host -> {
              end.join();
              throw refused();
            });
    assertThatThrownBy(() -> connect.connect(20)).hasMessage("a:1 has not answered within 20 ms");
    end.complete(null);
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
    assertThatThrownBy(() -> connect.connect(0)).hasMessage("wrong password for a:1");
  }
}
