package io.massifdb.distribution.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.massifdb.server.embedded.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// A Prometheus on loopback with the Docker demo's configuration, but for the test's own nodes.
final class Prometheus implements AutoCloseable {
  private static final String DEMO_TARGETS = "\"n1:7480\", \"n2:7480\", \"n3:7480\"";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final String address;
  private final Path log;
  private final Process process;

  Prometheus(Path directory, List<String> targets) throws IOException {
    String demo = Files.readString(Path.of("../deploy/docker/prometheus.yml"));
    assertThat(demo).contains(DEMO_TARGETS);
    Path configuration =
        Files.writeString(
            directory.resolve("prometheus.yml"),
            demo.replace(DEMO_TARGETS, '"' + String.join("\", \"", targets) + '"')
                .replace("_interval: 5s", "_interval: 500ms"));
    // How long a rule waits before it fires is tested with promtool.
    Files.writeString(
        directory.resolve("alerts.yml"),
        Files.readString(Path.of("../deploy/monitoring/alerts.yml"))
            .replaceAll("for: \\d+\\w", "for: 0s"));
    address = FreePorts.addresses(1).getFirst();
    log = directory.resolve("prometheus.log");
    process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("series"),
                "--web.listen-address=" + address)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
  }

  static boolean isInstalled() {
    List<String> folders = Arrays.asList(System.getenv("PATH").split(File.pathSeparator, -1));
    return Stream.of("prometheus", "promtool")
        .allMatch(name -> folders.stream().anyMatch(it -> Files.isExecutable(Path.of(it, name))));
  }

  /// What promtool prints; it must succeed.
  static String promtool(String input, String... arguments) throws Exception {
    Process tool =
        new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList())
            .redirectErrorStream(true)
            .start();
    try (OutputStream in = tool.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
    assertThat(tool.waitFor()).as(output).isZero();
    return output;
  }

  static HttpResponse<String> get(String address, String path)
      throws IOException, InterruptedException {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create("http://" + address + path))
            .timeout(Duration.ofSeconds(30))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  boolean isReady() throws IOException, InterruptedException {
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    try {
      return get(address, "/-/ready").statusCode() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  /// The series that a query returns now.
  JsonNode query(String expression) throws IOException, InterruptedException {
    return api("query?query=" + URLEncoder.encode(expression, UTF_8)).get("result");
  }

  JsonNode api(String route) throws IOException, InterruptedException {
    HttpResponse<String> answer = get(address, "/api/v1/" + route);
    assertThat(answer.statusCode()).as("%s: %s", route, answer.body()).isEqualTo(200);
    return new ObjectMapper().readTree(answer.body()).get("data");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
