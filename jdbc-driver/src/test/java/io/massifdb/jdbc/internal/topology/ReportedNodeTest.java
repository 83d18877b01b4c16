package io.massifdb.jdbc.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.jdbc.internal.url.HostAddress;
import org.junit.jupiter.api.Test;

class ReportedNodeTest {
  @Test
  void laterFieldsAndStatesAreTolerated() {
    assertThat(ReportedNode.parse("1,h:1,up,a;2,[::1]:2,resting,;3,h-3.x:3,up,b,later"))
        .containsExactly(
            new ReportedNode(1, new HostAddress("h", 1), true, "a"),
            new ReportedNode(2, new HostAddress("[::1]", 2), false, ""),
            new ReportedNode(3, new HostAddress("h-3.x", 3), true, "b"));
  }

  @Test
  void whatIsNoAddressIsLeftOut() {
    assertThat(ReportedNode.parse("")).isEmpty();
    assertThat(ReportedNode.parse("1,,up,;2,h:0,up,;3,h/db?sslmode=disable&x=:1,up,;x")).isEmpty();
  }
}
