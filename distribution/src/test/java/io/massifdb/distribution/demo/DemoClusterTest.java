package io.massifdb.distribution.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/// The console's routes on the demo's cluster, without a browser.
@Timeout(90)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class DemoClusterTest {
  private static final String OWN = "Host: localhost\r\nX-Massif-Console: 1\r\n";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static DemoCluster demo;

  @BeforeAll
  static void start() {
    demo = DemoCluster.start(3, 0, 0, null, ProcessMemory.ofThisProcess());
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
    return body(ask(line, OWN, body));
  }

  private static JsonNode body(String response) throws IOException {
    assertThat(response).startsWith("HTTP/1.1 200 ");
    return JSON.readTree(response.substring(response.indexOf("\r\n\r\n")));
  }

  /// On a busy machine a node may say "try again".
  private static JsonNode get(String route) throws IOException {
    return body(
        Await.await("an answer to " + route)
            .until(() -> ask("GET /api/" + route, OWN, ""), it -> !it.startsWith("HTTP/1.1 503 ")));
  }

  private static JsonNode await(String route, Predicate<JsonNode> condition) {
    return Await.await(route)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> get(route), condition);
  }

  private static List<JsonNode> where(JsonNode rows, String field, String value) {
    return StreamSupport.stream(rows.spliterator(), false)
        .filter(row -> row.path(field).asText().equals(value))
        .toList();
  }

  private static void act(int node, String action) throws IOException {
    json("POST /api/demo/node", "node=" + node + "&action=" + action);
  }

  /// Returns after more transfers, and a sum of all accounts.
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
  void foreignPagesAndMistakesAreRefused() throws Exception {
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
    assertThat(status("GET /api/resources?node=9", "")).isEqualTo(404);
    assertThat(status("GET /api/statements?period=1h--", "")).isEqualTo(400);
    assertThat(status("GET /api/statement-text?id=x", "")).isEqualTo(400);
    assertThat(status("GET /api/table?database=massif&id=1259", "")).isEqualTo(404);
    assertThat(status("GET /api/views?database=none", "")).isEqualTo(404);
    assertThat(status("GET /console/%2e%2e/Console.class", "")).isEqualTo(404);
    assertThat(get("demo").findValuesAsText("state")).containsOnly("running");
  }

  @Test
  @Order(2)
  void anUnusedClusterShowsNoLoadAndNoMadeUpSizes() throws Exception {
    get("sessions");
    assertThat(get("databases").findValuesAsText("connections")).containsOnly("0");
    for (NodeProcess node : demo.cluster().nodes()) {
      MetricValues values = node.node().services().metrics().values();
      assertThat(values.sum("massif_sql_statements_total")).isZero();
      assertThat(values.sum("massif_transactions_total")).isZero();
    }

    JsonNode ranges = await("ranges", it -> it.path("ranges").size() == 4).path("ranges");
    assertThat(ranges.findValuesAsText("name"))
        .containsExactly("system", "directory", "catalog", "no table");
    assertThat(ranges.findValues("bytes"))
        .map(JsonNode::isNull)
        .containsExactly(true, true, false, false);
  }

  @Test
  @Order(3)
  void everyViewShowsTheBank() throws Exception {
    demo.runBank(true);
    awaitBusiness();
    await("ranges", it -> where(it.path("ranges"), "table", "public.demo_bank").size() == 8);
    await("charts", it -> it.path("p99_ms").path(it.path("time").size() - 1).isNumber());
    await("overview", it -> it.at("/nodes/2/disk_total_bytes").asLong() > 0);
    JsonNode resources =
        await("overview", it -> it.at("/nodes/2/resources/use/sync_ms").isNumber())
            .at("/nodes/2/resources");
    assertThat(resources.path("process_nodes")).hasToString("[1,2,3]");
    for (String measure :
        List.of("process_percent", "disk_written_bytes", "received_bytes", "sent_bytes")) {
      await("overview", it -> it.at("/nodes/2/resources/use/" + measure).asDouble() > 0);
    }
    assertThat(get("resources").path("nodes").findValuesAsText("node"))
        .containsExactly("1", "2", "3");
    assertThat(get("statements?period=5min").toString()).contains("UPDATE demo_bank");
    JsonNode statements = get("statements").path("statements");
    assertThat(statements.findValuesAsText("query"))
        .anyMatch(text -> text.startsWith("UPDATE demo_bank"));
    assertThat(statements.findValues("Plan")).isNotEmpty();
    JsonNode tables = await("tables?find=BANK", it -> it.path("notices").isEmpty()).path("tables");
    assertThat(where(tables, "table_name", "demo_bank"))
        .singleElement()
        .matches(table -> table.path("ranges").asInt() == 8)
        .matches(table -> table.path("estimated_rows").asInt() == 1000)
        .matches(table -> table.path("table_bytes").asLong() > 0);
    assertThat(get("tables?find=other").path("tables")).isEmpty();
    assertThat(get("tables?database=massif").toString()).contains("demo_bank");
    assertThat(status("GET /api/tables?database=none", "")).isEqualTo(404);
    assertThat(where(get("databases").path("databases"), "name", "massif")).hasSize(1);
    assertThat(get("jobs").path("jobs").isArray()).isTrue();
    assertThat(get("statements").toString()).doesNotContain("massif_internal");
  }

  @Test
  @Order(4)
  void aDefinitionCreatesItsTableAgain() throws Exception {
    String schema = "CREATE SCHEMA \"a'b\"";
    String routine =
        "CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'";
    try (Connection connection = DriverManager.getConnection(demo.url(), "massif", "");
        Statement statement = connection.createStatement()) {
      statement.execute(schema + ";" + routine);
      statement.execute(
          """
          CREATE TABLE "a'b"."x"";:id" (
            id int GENERATED ALWAYS AS IDENTITY (START 7) PRIMARY KEY, "Name" text COLLATE "C" DEFAULT 'a''b',
            twice int GENERATED ALWAYS AS (id * 2) STORED CHECK (twice > 0),
            code int, UNIQUE (code) WITH (fillfactor = 80) DEFERRABLE);
          CREATE INDEX by_name ON "a'b"."x"";:id" (lower("Name")) WHERE id > 9;
          ALTER TABLE "a'b"."x"";:id" ADD CONSTRAINT later CHECK (code > 0) NOT VALID;
          ALTER TABLE "a'b"."x"";:id" ENABLE ROW LEVEL SECURITY;
          CREATE POLICY own ON "a'b"."x"";:id" FOR UPDATE TO massif USING (id > 0) WITH CHECK (id < 99);
          CREATE TRIGGER kept BEFORE INSERT ON "a'b"."x"";:id" FOR EACH ROW EXECUTE FUNCTION keep();
          ALTER TABLE "a'b"."x"";:id" DISABLE TRIGGER kept;
          COMMENT ON COLUMN "a'b"."x"";:id"."Name" IS 'it''s';
          CREATE TABLE "a'b".parts (id int PRIMARY KEY, x int REFERENCES "a'b"."x"";:id") PARTITION BY RANGE (id);
          CREATE TABLE "a'b".parts_low PARTITION OF "a'b".parts FOR VALUES FROM (0) TO (10);
          CREATE VIEW "a'b".seen WITH (security_barrier) AS SELECT id FROM "a'b".parts;
          CREATE MATERIALIZED VIEW "a'b".stored AS SELECT id FROM "a'b".seen\
          """);
      List<String> before = definitions(statement);
      assertThat(String.join("\n", before))
          .contains(
              "id integer GENERATED ALWAYS AS IDENTITY (START WITH 7 INCREMENT BY 1) NOT NULL",
              "\"Name\" text COLLATE \"C\" DEFAULT 'a''b'::text",
              "STORED",
              "UNIQUE (code) WITH (fillfactor=80) DEFERRABLE",
              "CREATE INDEX by_name",
              "NOT VALID",
              "ENABLE ROW LEVEL SECURITY",
              "FOR UPDATE TO massif USING",
              "DISABLE TRIGGER kept",
              "IS 'it''s'",
              "FOREIGN KEY (x)",
              "PARTITION BY RANGE (id)",
              "ATTACH PARTITION \"a'b\".parts_low FOR VALUES FROM (0) TO (10)",
              "security_barrier",
              "CREATE MATERIALIZED VIEW");
      assertThat(get("views?database=massif").findValuesAsText("view_name"))
          .containsExactly("seen");

      statement.execute("DROP SCHEMA \"a'b\" CASCADE");
      statement.execute(schema);
      for (String sql : before) {
        statement.execute(sql);
      }
      assertThat(definitions(statement)).isEqualTo(before);
    }
  }

  @Test
  @Order(4)
  void aPartitionedTableHasTheSumsOfItsPartitionsWhichComeInNaturalOrder() throws Exception {
    try (Connection connection = DriverManager.getConnection(demo.url(), "massif", "");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE cart (t int, id int, PRIMARY KEY (t, id)) PARTITION BY LIST (t) WITH (tenant_group = shop);
          CREATE TABLE cart_10 PARTITION OF cart FOR VALUES IN (10);
          CREATE TABLE cart_2 PARTITION OF cart FOR VALUES IN (2) PARTITION BY LIST (id);
          CREATE TABLE cart_2_1 PARTITION OF cart_2 FOR VALUES IN (1);
          CREATE TABLE cart_2_all PARTITION OF cart_2 DEFAULT;
          CREATE INDEX ON cart (id)\
          """);
      statement.execute(
          "INSERT INTO cart SELECT t, generate_series(1, 20) FROM (VALUES (2), (10)) AS v (t)");
      statement.execute("ALTER TABLE cart_10 SPLIT AT VALUES (10, 5), (10, 15)");
      JsonNode tables =
          await(
                  "tables?find=cart",
                  it ->
                      it.path("notices").isEmpty()
                          && leafSum(it.path("tables"), "estimated_rows") == 40
                          && leafSum(it.path("tables"), "rows_written") == 40
                          && leafSum(it.path("tables"), "ranges") >= 5)
              .path("tables");
      assertThat(tables.findValuesAsText("table_name"))
          .containsExactly("cart", "cart_2", "cart_2_1", "cart_2_all", "cart_10");
      JsonNode whole = tables.get(0);
      for (String field : List.of("estimated_rows", "table_bytes", "index_bytes", "rows_written")) {
        assertThat(whole.path(field).asLong())
            .as(field)
            .isPositive()
            .isEqualTo(leafSum(tables, field));
      }
      assertThat(tables.get(1).path("estimated_rows").asLong()).isEqualTo(20);
      // The two leaves of one tenant share a range.
      assertThat(whole.path("ranges").asLong()).isBetween(3L, leafSum(tables, "ranges") - 1);

      JsonNode page = get("table?database=massif&id=" + whole.path("table_id"));
      assertThat(page.at("/size/rows").asLong()).isEqualTo(40);
      assertThat(page.at("/size/table_bytes")).isEqualTo(whole.path("table_bytes"));
      assertThat(page.at("/definition/partitions").findValuesAsText("name"))
          .containsExactly("public.cart_2", "public.cart_10");
      statement.execute("DROP TABLE cart");
    }
  }

  private static long leafSum(JsonNode tables, String field) {
    return where(tables, "partitioned", "false").stream()
        .mapToLong(it -> it.path(field).asLong())
        .sum();
  }

  /// Returns the definitions in the schema `a'b`, in the order of their creation.
  private static List<String> definitions(Statement statement) throws Exception {
    List<String> definitions = new ArrayList<>();
    try (ResultSet tables =
        statement.executeQuery(
            "SELECT oid FROM pg_class WHERE relnamespace = '\"a''b\"'::regnamespace AND relkind IN"
                + " ('r', 'p', 'v', 'm') ORDER BY 1")) {
      while (tables.next()) {
        definitions.add(
            get("table?database=massif&id=" + tables.getLong(1)).at("/definition/sql").asText());
      }
    }
    return definitions;
  }

  @Test
  @Order(4)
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
  @Order(5)
  void theBankGoesOnWhileANodeIsPaused() throws Exception {
    demo.runBank(true);
    int other = get("session").path("node").asInt() % 3 + 1;
    act(other, "pause");
    awaitDown(other);
    awaitBusiness();
    act(other, "restore");
  }

  private static void awaitDown(int node) throws Exception {
    JsonNode overview =
        await(
            "overview",
            it ->
                where(it.path("nodes"), "state", "unreachable").stream()
                    .map(member -> member.path("id").asInt())
                    .toList()
                    .equals(List.of(node)));
    assertThat(overview.at("/ranges/under_replicated")).isEqualTo(overview.at("/ranges/total"));
  }

  @Test
  @Order(6)
  void theConsoleOutlivesItsNodeAndTheQuorumAndTheTotalStays() throws Exception {
    demo.runBank(true);
    long healthy =
        await("overview", it -> where(it.path("nodes"), "state", "live").size() == 3)
            .path("time")
            .asLong();
    int own = get("session").path("node").asInt();
    int other = own % 3 + 1;
    act(other, "isolate");
    awaitDown(other);
    awaitBusiness();

    act(own, "kill");
    assertThat(status("GET /health", "")).isEqualTo(503);
    assertThat(status("GET /metrics", "")).isEqualTo(503);
    assertThat(status("POST /api/demo/node", "action=isolate&node=" + (other % 3 + 1)))
        .isEqualTo(409);
    JsonNode overview = await("overview", it -> it.at("/ranges/unavailable").asInt() > 0);
    assertThat(overview.path("status").asText()).isEqualTo("critical");
    assertThat(where(overview.path("problems"), "kind", "node_down")).hasSize(2);
    Metrics metrics = demo.viewpoint().services().metrics();
    Await.await("two peers are down").until(() -> metrics.values().sum("massif_peers_down") >= 2);
    for (String count : List.of("unavailable", "under_replicated")) {
      assertThat(metrics.values().sum("massif_ranges_" + count))
          .isEqualTo(get("overview").at("/ranges/" + count).asDouble());
    }
    assertThat(get("ranges").path("ranges").findValuesAsText("state")).containsOnly("unavailable");
    assertThat(get("ranges?at=" + healthy).path("ranges").findValuesAsText("state"))
        .containsOnly("ok");

    act(other, "restore");
    act(own, "restore");
    await("demo", it -> where(it.path("nodes"), "state", "running").size() == 3);
    awaitBusiness();
    assertThat(status("GET /metrics", "")).isEqualTo(200);
    assertThat(get("events").findValuesAsText("kind")).contains("node_down");
  }
}
