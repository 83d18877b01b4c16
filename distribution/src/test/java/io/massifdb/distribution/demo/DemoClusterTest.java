package io.massifdb.distribution.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.massifdb.server.memory.ProcessMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The console's routes on the demo's cluster, without a browser. */
@Timeout(90)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DemoClusterTest {
  private static final String OWN = "Host: localhost\r\nX-Massif-Console: 1\r\n";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static DemoCluster demo;

  @BeforeAll
  static void start() {
    demo = DemoCluster.start(3, 0, 0, null, ProcessMemory.ofThisProcess());
    demo.runBank(true);
  }

  @AfterAll
  static void stop() {
    demo.close();
  }

  private static String ask(String line, String headers, String body) throws IOException {
    String address = demo.httpAddress();
    int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request =
          "%s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s"
              .formatted(line, headers, body.length(), body);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static int status(String line, String body) throws IOException {
    return Integer.parseInt(ask(line, OWN, body).substring(9, 12));
  }

  private static JsonNode json(String line, String body) throws IOException {
    String response = ask(line, OWN, body);
    assertThat(response).startsWith("HTTP/1.1 200 ");
    return JSON.readTree(response.substring(response.indexOf("\r\n\r\n")));
  }

  private static JsonNode get(String route) throws IOException {
    return json("GET /api/" + route, "");
  }

  private static JsonNode await(String route, Predicate<JsonNode> condition) throws Exception {
    for (JsonNode answer = get(route); ; answer = get(route)) {
      if (condition.test(answer)) {
        return answer;
      }
      Thread.sleep(50);
    }
  }

  private static List<JsonNode> where(JsonNode rows, String field, String value) {
    return StreamSupport.stream(rows.spliterator(), false)
        .filter(row -> row.path(field).asText().equals(value))
        .toList();
  }

  private static void act(int node, String action) throws IOException {
    json("POST /api/demo/node", "node=" + node + "&action=" + action);
  }

  /** Returns after more transfers, and a sum of all accounts. */
  private static void awaitBusiness() throws Exception {
    JsonNode before = get("demo").path("bank");
    JsonNode bank =
        await(
                "demo",
                it ->
                    it.at("/bank/transfers").asLong() > before.path("transfers").asLong() + 10
                        && it.at("/bank/checks").asLong() > before.path("checks").asLong())
            .path("bank");
    assertThat(bank.path("total").asLong()).isEqualTo(1_000_000);
    assertThat(bank.path("wrong_totals").asLong()).isZero();
  }

  @Test
  @Order(1)
  void foreignPagesAndMistakesAreRefused() throws IOException {
    assertThat(ask("POST /api/demo/node", "Host: localhost\r\n", "node=2&action=kill"))
        .startsWith("HTTP/1.1 403 ");
    assertThat(ask("GET /api/sessions", "Host: rebound.example:7480\r\n", ""))
        .startsWith("HTTP/1.1 403 ");
    assertThat(ask("OPTIONS /api/demo/node", OWN, ""))
        .startsWith("HTTP/1.1 405 ")
        .contains("Content-Security-Policy: default-src 'none';")
        .doesNotContain("Access-Control", "unsafe");
    assertThat(status("GET /api/demo/node?node=2&action=kill", "")).isEqualTo(404);
    assertThat(status("POST /api/demo/node", "node=4&action=kill")).isEqualTo(400);
    assertThat(status("POST /api/demo/node", "node=1&action=burn")).isEqualTo(400);
    assertThat(status("POST /api/demo/node", "node=1&action=restore")).isEqualTo(409);
    assertThat(status("POST /api/sessions/cancel", "pid=1);select(1")).isEqualTo(400);
    assertThat(status("POST /api/sessions/cancel", "pid=%zz")).isEqualTo(400);
    assertThat(status("POST /api/sessions/cancel", "x".repeat(20_000))).isEqualTo(413);
    assertThat(status("GET /api/charts?minutes=0", "")).isEqualTo(400);
    assertThat(status("GET /api/charts?node=9", "")).isEqualTo(404);
    assertThat(status("GET /console/%2e%2e/Console.class", "")).isEqualTo(404);
    assertThat(get("demo").findValuesAsText("state")).containsOnly("running");
  }

  @Test
  @Order(2)
  void everyViewShowsTheBank() throws Exception {
    awaitBusiness();
    JsonNode ranges = await("ranges", it -> !where(it.path("ranges"), "start", "(875)").isEmpty());
    assertThat(where(ranges.path("ranges"), "table", "public.demo_bank")).hasSize(8);
    await("charts", it -> it.path("p99_ms").path(it.path("time").size() - 1).isNumber());
    assertThat(get("overview").at("/nodes/2/disk_total_bytes").asLong()).isPositive();
    JsonNode statements = get("statements").path("statements");
    assertThat(statements.findValuesAsText("query"))
        .anyMatch(text -> text.startsWith("UPDATE demo_bank"));
    assertThat(statements.findValues("Plan")).isNotEmpty();
    assertThat(where(get("tables").path("tables"), "table_name", "demo_bank"))
        .singleElement()
        .matches(table -> table.path("ranges").asInt() == 8)
        .matches(table -> table.path("table_bytes").asLong() > 0);
    assertThat(get("tables?database=massif").toString()).contains("demo_bank");
    assertThat(status("GET /api/tables?database=none", "")).isEqualTo(404);
    assertThat(where(get("databases").path("databases"), "name", "massif")).hasSize(1);
    assertThat(get("jobs").path("jobs").isArray()).isTrue();
    assertThat(get("statements").toString()).doesNotContain("massif_internal");
  }

  @Test
  @Order(3)
  void aBlockedSessionIsShownAndCancelled() throws Exception {
    try (Connection first = DriverManager.getConnection(demo.url(), "massif", "");
        Connection second = DriverManager.getConnection(demo.url(), "massif", "");
        Statement holder = first.createStatement();
        Statement waiter = second.createStatement()) {
      holder.execute("CREATE TABLE held (id int PRIMARY KEY); INSERT INTO held VALUES (1)");
      holder.execute("BEGIN; SELECT * FROM held WHERE id = 1 FOR UPDATE");
      String blocked = "DELETE FROM held WHERE id = 1";
      CompletableFuture<String> outcome =
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return "deleted " + waiter.executeUpdate(blocked);
                } catch (SQLException e) {
                  return e.getSQLState();
                }
              },
              Thread::startVirtualThread);
      JsonNode seen =
          await(
              "sessions",
              it ->
                  where(it.path("sessions"), "query", blocked).stream()
                      .anyMatch(session -> session.path("blocked_by").size() == 1));
      JsonNode session = where(seen.path("sessions"), "query", blocked).getFirst();
      assertThat(session.path("query_started").asLong())
          .isBetween(seen.path("time").asLong() - 90_000, seen.path("time").asLong());
      assertThat(json("POST /api/sessions/cancel", "pid=" + session.path("pid")).path("done"))
          .hasToString("true");
      assertThat(outcome.get()).isEqualTo("57014");
      assertThat(get("contention").path("events").isArray()).isTrue();
    }
  }

  @Test
  @Order(4)
  void theConsoleOutlivesItsNodeAndTheQuorumAndTheTotalStays() throws Exception {
    long healthy = get("ranges").path("time").asLong();
    int own = get("session").path("node").asInt();
    int other = own % 3 + 1;
    act(own, "kill");
    act(other, "pause");
    assertThat(status("GET /health", "")).isEqualTo(503);
    assertThat(status("POST /api/demo/node", "action=isolate&node=" + (other % 3 + 1)))
        .isEqualTo(409);
    JsonNode overview = await("overview", it -> it.at("/ranges/unavailable").asInt() > 0);
    assertThat(overview.path("status").asText()).isEqualTo("critical");
    assertThat(where(overview.path("problems"), "kind", "node_down")).hasSize(2);
    assertThat(get("ranges").path("ranges").findValuesAsText("state")).containsOnly("unavailable");
    assertThat(get("ranges?at=" + healthy).path("ranges").findValuesAsText("state"))
        .containsOnly("ok");

    act(other, "restore");
    act(own, "restore");
    await("demo", it -> where(it.path("nodes"), "state", "running").size() == 3);
    awaitBusiness();
    assertThat(get("events").findValuesAsText("kind")).contains("node_down");
  }
}
