package io.massifdb.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.sqlengine.metrics.Metrics;
import io.netty.handler.ssl.SslContext;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes of one node. Answers GET only; nothing can be changed through it. With TLS, every
 * route but health and metrics needs the login of a superuser.
 */
public final class Console implements AutoCloseable {
  private static final String JSON = "application/json";

  private final Metrics metrics;
  private final boolean secure;
  private final @Nullable HttpListener listener;
  private volatile @Nullable View view;
  private volatile Supplier<Optional<String>> trouble = Optional::empty;

  /** What there is to see once the node is a running member, and who may see it. */
  public record View(
      NodeDescriptor self, String clusterId, Supplier<StatusReport> status, HttpLogin login) {}

  /**
   * Binds the port.
   *
   * @param listen {@code host:port}; port 0 takes a free one; empty for no listener
   * @param tls null for plain HTTP without a login
   */
  public Console(String listen, @Nullable SslContext tls, Metrics metrics) {
    this.metrics = metrics;
    this.secure = tls != null;
    this.listener = listen.isEmpty() ? null : new HttpListener(listen, tls, this::handle);
  }

  public int port() {
    if (listener == null) {
      throw new IllegalStateException("does not listen");
    }
    return listener.port();
  }

  /** The node runs: from now on the page and {@code /health} speak for it. */
  public void show(View running) {
    view = running;
  }

  /** From now on {@code /health} answers 503 while {@code reason} gives one. It must not block. */
  public void watch(Supplier<Optional<String>> reason) {
    trouble = reason;
  }

  private Response handle(Request request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      return Response.text(405, "only GET");
    }
    View running = view;
    return switch (request.path()) {
      case "/health" -> health(running);
      case "/health/live" -> new Response(200, JSON, "{\"status\":\"live\"}\n");
      case "/metrics" ->
          new Response(
              200, "text/plain; version=0.0.4; charset=utf-8", new String(metrics.text(), UTF_8));
      default -> refusal(request, running).orElseGet(() -> protectedRoute(request, running));
    };
  }

  private Optional<Response> refusal(Request request, @Nullable View running) {
    if (!secure) {
      return Optional.empty();
    }
    if (!request.encrypted()) {
      return Optional.of(HttpLogin.redirectToTls(request));
    }
    return running == null
        ? Optional.of(Response.text(503, "nobody can log in before the node is ready"))
        : running.login().refusal(request);
  }

  private Response protectedRoute(Request request, @Nullable View running) {
    if (!request.path().equals("/")) {
      return Response.text(404, "not found");
    }
    String html =
        running == null
            ? OverviewPage.waiting()
            : OverviewPage.render(
                running.self(),
                running.clusterId(),
                running.status().get(),
                trouble.get().orElse(null));
    return new Response(200, "text/html; charset=utf-8", html);
  }

  private Response health(@Nullable View running) {
    String reason = trouble.get().orElse(null);
    if (running == null || reason != null) {
      String body =
          "{\"status\":\"%s\",\"reason\":\"%s\"}\n"
              .formatted(
                  running == null ? "waiting for initialisation" : "unavailable",
                  escaped(
                      reason == null
                          ? "the node is starting, or the cluster is not initialised"
                          : reason));
      return new Response(503, JSON, body);
    }
    String body =
        "{\"status\":\"ok\",\"node\":%d,\"cluster\":\"%s\",\"version\":\"%s\"}\n"
            .formatted(running.self().id().value(), running.clusterId(), running.self().version());
    return new Response(200, JSON, body);
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
  }

  @Override
  public void close() {
    if (listener != null) {
      listener.close();
    }
  }
}
