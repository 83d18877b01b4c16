package io.massifdb.jdbc.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HostSelectorTest {
  private static List<HostAddress> hosts(String prefix) {
    return List.of(
        new HostAddress(prefix + "1", 1),
        new HostAddress(prefix + "2", 1),
        new HostAddress(prefix + "3", 1));
  }

  private static List<HostAddress> first(HostSelector selector, int count) {
    List<HostAddress> first = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      first.add(selector.order().getFirst());
    }
    return first;
  }

  @Test
  void connectionsGoTogetherAndThenToTheNextHost() {
    List<HostAddress> first = first(new HostSelector(hosts("together"), 4, 5), 12);
    for (int group = 0; group < 3; group++) {
      assertThat(Set.copyOf(first.subList(group * 4, group * 4 + 4))).hasSize(1);
    }
    assertThat(Set.copyOf(first)).hasSize(3);
  }

  @Test
  void eachToAnotherWhenNoneAreTogether() {
    assertThat(Set.copyOf(first(new HostSelector(hosts("single"), 1, 5), 3))).hasSize(3);
  }

  @Test
  void inOrderWithoutBalancing() {
    List<HostAddress> hosts = hosts("order");
    assertThat(Set.copyOf(first(new HostSelector(hosts, 0, 5), 9)))
        .containsExactly(hosts.getFirst());
  }

  @Test
  void whoFailedComesLast() {
    List<HostAddress> hosts = hosts("failed");
    HostSelector selector = new HostSelector(hosts, 32, 5);
    HostAddress failed = selector.order().getFirst();
    selector.failed(failed);
    assertThat(selector.order()).hasSize(3).last().isEqualTo(failed);
    selector.succeeded(failed);
    assertThat(selector.order()).first().isEqualTo(failed);
  }
}
