package io.massifdb.server.driver;

import static io.massifdb.server.Sql.nodeOf;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.TestNodes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The driver and load balancers learn the home that the allocator has published.
@Tag("slow")
class PreferHomeTest {
  @Test
  void connectionsAndHealthChecksFollowTheHome(@TempDir Path directory) throws Throwable {
    try (TestNodes nodes = new TestNodes(directory, 3).behindRelays().found();
        HttpClient http = HttpClient.newHttpClient()) {
      String url = "jdbc:massif://" + nodes.relayTo(1).address() + "/massif";
      try (Connection follower = DriverManager.getConnection(url + "?massif.preferHome=true")) {
        eventually(() -> assertThat(accepting(http, nodes, "")).containsExactly(1, 2, 3));
        for (int home : List.of(3, 2)) {
          nodes
              .process(1)
              .node()
              .directory()
              .publishHomes(() -> Map.of("massif", new NodeId(home)));
          eventually(() -> {
            assertThat(follower.isValid(5)).isTrue();
            assertThat(nodeOf(follower)).isEqualTo(home);
          });
          eventually(() -> assertThat(accepting(http, nodes, "")).containsExactly(home));
        }
        eventually(
            () -> assertThat(accepting(http, nodes, "?database=other")).containsExactly(1, 2, 3));
        nodes.node(2).directory().drain(true);
        eventually(() -> assertThat(accepting(http, nodes, "?database=massif")).contains(1, 3));
      }
      assertThatThrownBy(
              () -> DriverManager.getConnection(nodes.pinned(1) + "&massif.preferHome=true"))
          .hasMessageContaining("massif.discover=true");
    }
  }

  private static List<Integer> accepting(HttpClient http, TestNodes nodes, String query)
      throws Exception {
    List<Integer> accepting = new ArrayList<>();
    for (int node = 1; node <= 3; node++) {
      URI uri =
          URI.create(
              "http://127.0.0.1:" + nodes.process(node).console().port() + "/health/home" + query);
      if (http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
              .statusCode()
          == 200) {
        accepting.add(node);
      }
    }
    return accepting;
  }
}
