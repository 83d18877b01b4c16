package io.massifdb.server.seam.archive;

import static io.massifdb.server.seam.archive.DestinationContract.assertRefused;
import static io.massifdb.server.seam.archive.DestinationContract.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.StoredFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Answers that a real server cannot be made to give, from a scripted one on loopback.
class S3FaultsTest {
  private static final String LISTING =
      "<ListBucketResult><IsTruncated>false</IsTruncated>"
          + "<Contents><Key>p/1.mbk</Key><Size>1</Size></Contents></ListBucketResult>";

  private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;

  private Destination serve(Duration silence, HttpHandler script) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          requests.add(exchange);
          script.handle(exchange);
        });
    server.start();
    return new NodeDestinations(DirectoryRules.NOWHERE, Map.of(), silence)
        .open(
            "s3://bucket/p?AWS_ACCESS_KEY_ID=HUSH1&AWS_SECRET_ACCESS_KEY=HUSH2"
                + "&AWS_SESSION_TOKEN=HUSH3&AWS_ENDPOINT=http://127.0.0.1:"
                + server.getAddress().getPort());
  }

  private Destination serve(HttpHandler script) throws IOException {
    return serve(Duration.ofSeconds(10), script);
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
    exchange.getResponseBody().write(bytes(body));
    exchange.close();
  }

  private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
    answer(exchange, status, "<Error><Code>" + code + "</Code><Message>HUSH3</Message></Error>");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void theSessionTokenIsSentButNotShown() throws IOException {
    Destination destination = serve(exchange -> refuse(exchange, 400, "ExpiredToken"));

    assertThat(assertRefused(Kind.FORBIDDEN, "ExpiredToken", () -> destination.get("1.mbk", 1)))
        .hasMessageNotContaining("HUSH");
    assertThat(requests.getFirst().getRequestHeaders().getFirst("X-Amz-Security-Token"))
        .isEqualTo("HUSH3");
  }

  /// Google's storage answers so, and a cleanup that is resumed deletes its files again.
  @Test
  void aMissingKeyCountsAsDeletedButAMissingBucketDoesNot() throws IOException {
    Destination destination =
        serve(exchange -> {
          switch (requests.size()) {
            case 1 -> refuse(exchange, 404, "NoSuchKey");
            case 2 -> refuse(exchange, 404, "NoSuchBucket");
            default -> answer(exchange, 404, "");
          }
        });

    destination.delete("1.mbk");
    assertRefused(Kind.MISSING, "does not exist", () -> destination.delete("1.mbk"));
    assertRefused(Kind.MISSING, "AWS_ENDPOINT", () -> destination.delete("1.mbk"));
  }

  @Test
  void retriesAreBounded() throws IOException {
    Destination destination = serve(exchange -> refuse(exchange, 500, "InternalError"));

    assertRefused(Kind.UNAVAILABLE, "500", () -> destination.put("1.mbk", bytes("x")));
    assertThat(requests).hasSize(3);
  }

  @Test
  void aSilentServerTimesOut() throws IOException {
    Destination destination = serve(Duration.ofMillis(100), _ -> {});
    assertRefused(Kind.UNAVAILABLE, "timed out", () -> destination.list(""));
  }

  @Test
  void aDownloadThatBreaksOffIsRepeated() throws IOException {
    Destination destination =
        serve(exchange -> {
          exchange.sendResponseHeaders(200, 4);
          exchange.getResponseBody().write(bytes(requests.size() == 1 ? "ab" : "abcd"));
          exchange.getResponseBody().flush();
          exchange.close();
        });

    assertThat(destination.get("1.mbk", 4).orElseThrow()).isEqualTo(bytes("abcd"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<ListBucketResult><Contents><Key>p/1.m",
        "<html>a proxy</html>",
        "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"
      })
  void aBrokenListingIsRepeatedAndNeverTakenForAnEmptyOne(String broken) throws IOException {
    Destination destination =
        serve(exchange -> answer(exchange, 200, requests.size() == 2 ? LISTING : broken));
    assertThat(destination.list("")).extracting(StoredFile::name).containsExactly("1.mbk");
    assertRefused(Kind.UNAVAILABLE, "cannot list", () -> destination.list(""));
    assertThat(requests).hasSize(2 + 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 40})
  void aListingWhoseConnectionBreaksIsRepeated(int sent) throws IOException {
    Destination destination =
        serve(exchange -> {
          exchange.sendResponseHeaders(200, LISTING.length());
          exchange
              .getResponseBody()
              .write(bytes(LISTING), 0, requests.size() == 1 ? sent : LISTING.length());
          exchange.getResponseBody().flush();
          exchange.close();
        });
    assertThat(destination.list("")).extracting(StoredFile::name).containsExactly("1.mbk");
  }

  @Test
  void aRedirectIsNotFollowed() throws IOException {
    Destination destination =
        serve(exchange -> {
          exchange.getResponseHeaders().add("Location", "/elsewhere");
          refuse(exchange, 301, "PermanentRedirect");
        });

    assertRefused(Kind.INVALID, "AWS_REGION", () -> destination.get("1.mbk", 1));
    assertThat(requests).hasSize(1);
  }

  @Test
  void aServerWithoutConditionalWritesIsUsable() throws IOException {
    Destination destination =
        serve(exchange -> {
          if (exchange.getRequestMethod().equals("GET")) {
            refuse(exchange, 404, "NoSuchKey");
          } else if (exchange.getRequestHeaders().containsKey("If-None-Match")) {
            refuse(exchange, 501, "NotImplemented");
          } else {
            answer(exchange, 200, "");
          }
        });

    assertThat(destination.putIfAbsent("1.mbk", bytes("x"))).isTrue();
    assertThat(requests.getLast().getRequestHeaders())
        .containsKey("Content-MD5")
        .doesNotContainKey("If-None-Match");
  }

  @Test
  void aListingHasAllPagesAndOnlyBackupFiles() throws IOException {
    String object = "<Contents><Key>%s</Key><Size>1</Size></Contents>";
    Destination destination =
        serve(exchange -> {
          String page =
              exchange.getRequestURI().getQuery().contains("continuation-token=more")
                  ? object.formatted("p/2.mbk") + object.formatted("p/../3.mbk")
                  : "<IsTruncated>true</IsTruncated>"
                      + "<NextContinuationToken>more</NextContinuationToken>"
                      + object.formatted("p/1.mbk")
                      + object.formatted("p/notes.txt");
          answer(exchange, 200, "<ListBucketResult>" + page + "</ListBucketResult>");
        });

    assertThat(destination.list("")).extracting(StoredFile::name).containsExactly("1.mbk", "2.mbk");
  }
}
