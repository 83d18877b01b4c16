package io.massifdb.distribution.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// An application's HTTP interface. It counts the requests, repeats none, and notes what the
/// application has acknowledged. All clients share it.
final class Api implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String JSON_TYPE = "application/json";

  /// Each client has its own connection. A server may close it after an error without saying so,
  /// and the next request would then fail for no fault of the database.
  private final Map<Thread, HttpClient> connections = new ConcurrentHashMap<>();

  private final String url;
  private final Map<String, String> headers = new ConcurrentHashMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

  /// A request that got no answer, or one other than success.
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    Failure(String message) {
      super(message);
    }
  }

  /// @param location the header of that name, or empty
  record Answer(JsonNode body, String location) {
    /// The value at a JSON pointer such as `/id`, which must be there.
    String at(String pointer) {
      return body.requiredAt(pointer).asText();
    }
  }

  Api(String url) {
    this.url = url;
  }

  /// Adds a header to all further requests.
  void header(String name, String value) {
    headers.put(name, value);
  }

  @CanIgnoreReturnValue
  Answer get(String path) {
    return exchange("GET", path, JSON_TYPE, "");
  }

  void delete(String path) {
    exchange("DELETE", path, JSON_TYPE, "");
  }

  /// Sends JSON, in which single quotes stand for double ones.
  @CanIgnoreReturnValue
  @FormatMethod
  Answer send(String method, String path, @FormatString String json, Object... values) {
    return exchange(method, path, JSON_TYPE, json.formatted(values).replace('\'', '"'));
  }

  @CanIgnoreReturnValue
  Answer postForm(String path, String fields) {
    return exchange("POST", path, "application/x-www-form-urlencoded", fields);
  }

  /// Asks an application that may still be starting.
  boolean answers(String path) throws InterruptedException {
    try {
      get(path);
      return true;
    } catch (Failure _) {
      Thread.sleep(200);
      return false;
    }
  }

  /// Notes that the application has acknowledged a write, so that exactly one row must be found for
  /// good. The rows are given as what follows `FROM`.
  @FormatMethod
  void stored(String rows, Object... values) {
    acknowledged.add("(SELECT count(*) FROM " + rows.formatted(values) + ") = 1");
  }

  /// As [#stored], for rows that must be gone.
  @FormatMethod
  void removed(String rows, Object... values) {
    acknowledged.add("NOT EXISTS (SELECT FROM " + rows.formatted(values) + ")");
  }

  /// An SQL condition for each acknowledged write.
  List<String> acknowledged() {
    return List.copyOf(acknowledged);
  }

  int requests() {
    return requests.get();
  }

  @CanIgnoreReturnValue
  private Answer exchange(String method, String path, String type, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .header("Content-Type", type)
            .timeout(PATIENCE);
    headers.forEach(request::header);
    requests.incrementAndGet();
    try {
      HttpResponse<String> response =
          connection().send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() / 100 != 2) {
        connections.remove(Thread.currentThread()).shutdownNow();
        throw new Failure(
            "%s %s: %d %s".formatted(method, path, response.statusCode(), response.body().strip()));
      }
      boolean isJson = response.headers().firstValue("Content-Type").orElse("").contains("json");
      return new Answer(
          isJson ? JSON.readTree(response.body()) : MissingNode.getInstance(),
          response.headers().firstValue("Location").orElse(""));
    } catch (IOException e) {
      throw new Failure("%s %s: %s".formatted(method, path, e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private HttpClient connection() {
    return connections.computeIfAbsent(
        Thread.currentThread(),
        _ ->
            HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build());
  }

  @Override
  public void close() {
    connections.values().forEach(HttpClient::shutdownNow);
  }
}
