package io.massifdb.jdbc.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.jdbc.internal.topology.TenantRoutes.Place;
import io.massifdb.jdbc.internal.topology.TenantRoutes.Tables;
import io.massifdb.jdbc.internal.topology.TenantRoutes.Tenant;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class TenantRoutesTest {
  private static final long LIFE = 100;

  private long now;
  private int questions;
  private final TenantRoutes routes = new TenantRoutes(() -> now);

  private static Tenant tenant(String key) {
    return new Tenant(new Tables("db", "ann", null), key);
  }

  /// All tenants are in one group, which the server would now report at this node.
  private int nodeOf(String key, int node) throws SQLException {
    return routes.nodeOf(
        tenant(key),
        LIFE,
        it -> {
          questions++;
          return new Place(77, node);
        });
  }

  private void fail(String key, String state) {
    assertThatThrownBy(() ->
            routes.nodeOf(
                tenant(key),
                LIFE,
                it -> {
                  throw new SQLException("refused", state);
                }))
        .hasMessage("refused");
  }

  @Test
  void oneQuestionRenewsTheNodeOfAllTenantsOfAGroup() throws SQLException {
    assertThat(nodeOf("a", 1)).isEqualTo(1);
    assertThat(nodeOf("b", 1)).isEqualTo(1);
    now += LIFE - 1;
    assertThat(nodeOf("a", 2)).isEqualTo(1);
    now++;
    assertThat(nodeOf("a", 2)).isEqualTo(2);
    assertThat(nodeOf("b", 3)).isEqualTo(2);
    assertThat(questions).isEqualTo(3);
    now += LIFE;
    assertThat(nodeOf("a", TenantRoutes.NONE)).isEqualTo(2);
  }

  @Test
  void aTenantIsLookedUpAgainAlthoughOthersKeepItsOldGroupFresh() throws SQLException {
    nodeOf("a", 1);
    now += TenantRoutes.MEMBERSHIP_FACTOR * LIFE;
    nodeOf("b", 1);
    assertThat(routes.nodeOf(tenant("a"), LIFE, it -> new Place(78, 2))).isEqualTo(2);
  }

  @Test
  void aServerWithoutTheFunctionIsNotAskedForEachTenant() throws SQLException {
    fail("a", "42883");
    assertThat(nodeOf("b", 1)).isEqualTo(TenantRoutes.NONE);
    now += LIFE;
    assertThat(nodeOf("b", 1)).isEqualTo(1);
  }

  @Test
  void aBadKeyConcernsOnlyItselfAndALostConnectionNoKey() throws SQLException {
    fail("a", "22P02");
    fail("b", "08006");
    assertThat(nodeOf("a", 1)).isEqualTo(TenantRoutes.NONE);
    assertThat(nodeOf("b", 1)).isEqualTo(1);
    now += LIFE;
    assertThat(nodeOf("a", 1)).isEqualTo(1);
  }

  @Test
  void theLeastRecentTenantIsForgotten() throws SQLException {
    for (int i = 0; i <= TenantRoutes.ENTRIES_MAX; i++) {
      nodeOf("t" + i, 1);
    }
    questions = 0;
    nodeOf("t1", 1);
    assertThat(questions).isZero();
    nodeOf("t0", 1);
    assertThat(questions).isOne();
  }
}
