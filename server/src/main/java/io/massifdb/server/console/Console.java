package io.massifdb.server.console;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.rpc.TlsSource;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.api.Viewer;
import io.massifdb.server.console.history.ClusterWatch;
import io.massifdb.server.login.Logins;
import io.massifdb.server.node.Node;
import io.massifdb.server.seam.NodeFailure;
import io.massifdb.sqlengine.session.resources.Version;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The HTTP routes of one node. Where SQL needs a password, every route but health, metrics and the
/// static files needs TLS and the login of a role. Thread-safe.
public final class Console implements AutoCloseable {
  private static final int SQL_SESSIONS_MAX = 8;
  private static final String DEFAULT_DATABASE = "massif";
  private static final String KILLED = "the node was killed";
  private static final String NOT_READY = "the node is starting, or the cluster is not initialised";

  private final boolean secure;
  private final Semaphore sqlTurns = new Semaphore(SQL_SESSIONS_MAX);
  private final @Nullable HttpListener listener;
  private volatile Metrics metrics;
  private volatile @Nullable Running running;
  private volatile @Nullable DemoControls demo;
  private volatile Supplier<Optional<String>> trouble = Optional::empty;
  private volatile boolean restarting;
  private volatile boolean killed;
  private volatile NodeFailure failure = new NodeFailure();
  private boolean closed;

  /// The running member that the console shows, and its access control.
  public record View(NodeDescriptor self, Node node, Logins logins, AuditLog audit) {}

  /// The login is null where none is needed.
  private record Running(View view, @Nullable HttpLogin login, ClusterWatch watch) {}

  /// The answer to `/api/session`; `user` is null for somebody who must log in.
  record Standing(
      boolean secure,
      @Nullable String user,
      boolean superuser,
      boolean demo,
      boolean ready,
      @Nullable Integer node,
      String version) {}

  /// Binds the port.
  ///
  /// @param listen `host:port`; port 0 takes a free one; empty for no listener
  /// @param tls null for plain HTTP
  /// @param trust SQL needs no passwords; without TLS the console then needs none either
  public Console(String listen, @Nullable TlsSource tls, boolean trust, Metrics metrics) {
    this.metrics = metrics;
    this.secure = tls != null || !trust;
    this.listener = listen.isEmpty() ? null : new HttpListener(listen, tls, this::handle);
  }

  public int port() {
    if (listener == null) {
      throw new IllegalStateException("does not listen");
    }
    return listener.port();
  }

  /// Connects the console and `/health` to the running node.
  public synchronized void show(View view) {
    if (listener == null || closed) {
      return;
    }
    Running before = running;
    ClusterWatch watch = before == null ? new ClusterWatch(this::viewpoint) : before.watch();
    HttpLogin login = secure ? new HttpLogin(view.logins(), view.self().id().value()) : null;
    running = new Running(view, login, watch);
    restarting = false;
    if (before == null) {
      watch.start();
    }
  }

  /// From now on `/health` answers 503 while `reason` gives one. It must not block.
  public void watch(Supplier<Optional<String>> reason) {
    trouble = reason;
  }

  /// Makes everybody log in again.
  public void endSessions() {
    Running now = running;
    HttpLogin login = now == null ? null : now.login();
    if (login != null) {
      login.endSessions();
    }
  }

  /// Adds the routes of `massif demo`.
  public void offer(DemoControls controls) {
    demo = controls;
  }

  /// Keeps serving pages, but no longer metrics.
  public void nodeWasKilled() {
    killed = true;
    trouble = () -> Optional.of(KILLED);
  }

  /// Keeps the console and its history for the restart of a killed node.
  public Console reusedWith(Metrics ofNextRun) {
    metrics = ofNextRun;
    restarting = true;
    killed = false;
    return this;
  }

  private Node viewpoint() {
    DemoControls controls = demo;
    return controls == null ? Objects.requireNonNull(running).view().node() : controls.viewpoint();
  }

  /// Makes the liveness probe fail when the node has.
  public void watchFailure(NodeFailure ofNode) {
    failure = ofNode;
  }

  private Response handle(Request request) {
    boolean api = request.path().startsWith("/api/");
    if (!request.method().equals("GET")
        && !request.method().equals("HEAD")
        && !(api && request.isPost())) {
      return Response.text(405, api ? "only GET and POST" : "only GET");
    }
    Running now = running;
    return switch (request.path()) {
      case "/health" -> health(now == null || restarting ? null : now.view());
      case "/health/home" -> home(request, now == null || restarting ? null : now.view());
      case "/health/spare" -> spare(now == null || restarting ? null : now.view().node());
      case "/health/live" ->
          failure.reason() == null
              ? new Response(200, Response.JSON, "{\"status\":\"live\"}\n")
              : new Response(503, Response.JSON, "{\"status\":\"failed\"}\n");
      case "/metrics" ->
          killed
              ? Response.text(503, KILLED)
              : new Response(200, "text/plain; version=0.0.4; charset=utf-8", metrics.text());
      default -> {
        if (secure && !request.encrypted()) {
          yield HttpLogin.redirectToTls(request);
        }
        yield api ? api(request, now) : page(request, now);
      }
    };
  }

  /// Sends the same page at `/` whatever the status; the page decides what to show.
  private Response page(Request request, @Nullable Running now) {
    if (StaticFiles.serves(request.path())) {
      return StaticFiles.at(request.path());
    }
    Response page =
        request.path().equals("/") ? StaticFiles.page() : Response.text(404, "not found");
    if (now == null) {
      return secure ? page.withStatus(503) : page;
    }
    return viewer(request, now).isPresent() ? page : HttpLogin.challenge(request, page);
  }

  private static Optional<Viewer> viewer(Request request, Running now) {
    HttpLogin login = now.login();
    return login == null ? Optional.of(Viewer.TRUSTED) : login.viewer(request);
  }

  private Response api(Request request, @Nullable Running now) {
    try {
      CrossSiteGuard.requireOwnPost(request);
      if (now != null && !secure) {
        CrossSiteGuard.requireOwnHost(request, now.view().self().httpAddress());
      }
      if (!request.isPost() && request.path().equals("/api/session")) {
        return standing(now, now == null ? null : viewer(request, now).orElse(null));
      }
      if (now == null) {
        throw new Refusal(503, NOT_READY);
      }
      return switch (request.isPost() ? request.path() : "") {
        case "/api/login" -> logIn(request, now);
        case "/api/logout" ->
            Json.of(Map.of()).withHeader("Set-Cookie", login(now).logOut(request));
        default -> protectedRoute(request, now);
      };
    } catch (Refusal e) {
      return Json.failure(e.status(), e.getMessage(), null);
    } catch (SqlException e) {
      String state = e.state().code();
      return Json.failure(status(state), e.message(), state);
    }
  }

  private static int status(String sqlState) {
    return switch (sqlState.substring(0, 2)) {
      case "28" -> 401;
      case "08", "40", "53", "55", "57" -> 503;
      default -> sqlState.equals("42501") ? 403 : 500;
    };
  }

  private Response protectedRoute(Request request, Running now) {
    Viewer viewer = viewer(request, now).orElse(null);
    if (viewer == null) {
      return HttpLogin.challenge(request, Json.failure(401, "log in first", null));
    }
    var shared = new ApiRoutes.Shared(now.watch(), now.view().audit(), sqlTurns, demo);
    return Json.of(new ApiRoutes(request, viewer, viewpoint(), shared).answer());
  }

  private static HttpLogin login(Running now) {
    HttpLogin login = now.login();
    if (login == null) {
      throw new Refusal(404, "a cluster without TLS has no logins");
    }
    return login;
  }

  private Response logIn(Request request, Running now) {
    HttpLogin.Opened opened = login(now).logIn(request);
    return standing(now, opened.viewer()).withHeader("Set-Cookie", opened.cookie());
  }

  private Response standing(@Nullable Running now, @Nullable Viewer viewer) {
    return Json.of(
        new Standing(
            secure,
            viewer == null ? null : viewer.user(),
            viewer != null && viewer.rights(viewpoint().catalog().latest()).isUnrestricted(),
            demo != null,
            now != null,
            now == null ? null : now.view().self().id().value(),
            Version.NUMBER));
  }

  /// Every healthy node will do for a database that has no home.
  private Response home(Request request, @Nullable View view) {
    if (view != null && trouble.get().isEmpty()) {
      NodeId home =
          view.node()
              .directory()
              .home(Objects.requireNonNullElse(request.optional("database"), DEFAULT_DATABASE));
      if (home != null && !home.equals(view.self().id())) {
        return new Response(
            503, Response.JSON, "{\"status\":\"not home\",\"home\":%d}\n".formatted(home.value()));
      }
    }
    return health(view);
  }

  /// Whether the node can stop without costing a range its majority.
  private static Response spare(@Nullable Node node) {
    int needy =
        node == null
            ? 0
            : node.health()
                .liveness()
                .rangesThatNeed(
                    node.id(), node.store().descriptors(), node.directory()::takesLeasesWarm);
    return needy == 0
        ? new Response(200, Response.JSON, "{\"status\":\"spare\"}\n")
        : new Response(
            503, Response.JSON, "{\"status\":\"needed\",\"ranges\":%d}\n".formatted(needy));
  }

  private Response health(@Nullable View view) {
    String reason = trouble.get().orElse(null);
    if (view == null || reason != null) {
      String body =
          "{\"status\":\"%s\",\"reason\":\"%s\"}\n"
              .formatted(
                  view != null
                      ? "unavailable"
                      : reason == null ? "waiting for initialisation" : "starting",
                  escaped(reason == null ? NOT_READY : reason));
      return new Response(503, Response.JSON, body);
    }
    String body =
        "{\"status\":\"ok\",\"node\":%d,\"cluster\":\"%s\",\"version\":\"%s\"%s}\n"
            .formatted(
                view.self().id().value(),
                view.node().identity().clusterId(),
                view.self().version(),
                warnings(view.node().warnings()));
    return new Response(200, Response.JSON, body);
  }

  private static String warnings(List<String> all) {
    return all.isEmpty()
        ? ""
        : all.stream()
            .map(Console::escaped)
            .collect(Collectors.joining("\",\"", ",\"warnings\":[\"", "\"]"));
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    Running now = running;
    if (now != null) {
      now.watch().close();
    }
    if (listener != null) {
      listener.close();
    }
  }
}
