package io.massifdb.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.server.console.api.Viewer;
import io.massifdb.server.login.Logins;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// Authenticates a request over TLS, by the cookie of an earlier login at this node or by Basic
/// authentication. Passwords are checked, throttled and audited as for SQL. Thread-safe.
final class HttpLogin {
  private static final String SCHEME = "Basic ";
  private static final Pattern HOST = Pattern.compile("[\\w.:\\[\\]-]+");
  private static final Pattern PATH = Pattern.compile("/[\\w./-]*");
  private static final String ATTRIBUTES = "; Path=/; Secure; HttpOnly; SameSite=Strict";
  private static final Duration LIFETIME = Duration.ofHours(12);
  private static final int SESSIONS_MAX = 10_000;
  private static final int TOKEN_BYTES = 32;

  private final Logins logins;
  private final String cookie;
  private final SecureRandom random = new SecureRandom();

  /// The roles as they were when they logged in, by token.
  private final Cache<String, RoleDescriptor> sessions =
      Caffeine.newBuilder().maximumSize(SESSIONS_MAX).expireAfterWrite(LIFETIME).build();

  /// A login, and the value of the `Set-Cookie` header that keeps it.
  record Opened(Viewer viewer, String cookie) {}

  /// @param node part of the cookie's name, since nodes on one host share their cookies
  HttpLogin(Logins logins, int node) {
    this.logins = logins;
    this.cookie = "__Host-massif-" + node;
  }

  /// The answer to a request in plain text. It never asks for a password, and reads none.
  static Response redirectToTls(Request request) {
    Response response = Response.text(403, "this route needs HTTPS, on the same port");
    String host = request.header("Host");
    if (request.isPost()
        || !HOST.matcher(host).matches()
        || !PATH.matcher(request.path()).matches()) {
      return response;
    }
    return response.withStatus(307).withHeader("Location", "https://" + host + request.path());
  }

  /// Asks for a password. A browser is not asked, or its dialog would cover the login form.
  static Response challenge(Request request, Response body) {
    boolean browser =
        !request.header("Sec-Fetch-Mode").isEmpty()
            || request.header("Accept").contains("application/xhtml+xml");
    Response response = body.withStatus(401);
    return browser
        ? response
        : response.withHeader("WWW-Authenticate", "Basic realm=\"MassifDB\", charset=\"UTF-8\"");
  }

  /// May block.
  Optional<Viewer> viewer(Request request) {
    return token(request)
        .map(sessions::getIfPresent)
        .filter(logins::isStillValid)
        .or(() -> basic(request))
        .map(HttpLogin::viewerOf);
  }

  /// Throws [SqlException] if the role may not log in. May block.
  Opened logIn(Request request) {
    RoleDescriptor role =
        logins.checkPassword(request.text("user"), request.text("password"), request.client());
    token(request).ifPresent(sessions::invalidate);
    byte[] secret = new byte[TOKEN_BYTES];
    random.nextBytes(secret);
    String token = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    sessions.put(token, role);
    return new Opened(viewerOf(role), cookie + "=" + token + ATTRIBUTES);
  }

  /// Returns the value of the `Set-Cookie` header that removes the cookie.
  String logOut(Request request) {
    token(request).ifPresent(sessions::invalidate);
    return cookie + "=; Max-Age=0" + ATTRIBUTES;
  }

  void endSessions() {
    sessions.invalidateAll();
  }

  private static Viewer viewerOf(RoleDescriptor role) {
    return new Viewer(
        role.name(), new Authentication.Password(Objects.requireNonNull(role.scramVerifier())));
  }

  private Optional<String> token(Request request) {
    return ServerCookieDecoder.LAX.decodeAll(request.header("Cookie")).stream()
        .filter(it -> it.name().equals(cookie))
        .map(Cookie::value)
        .findFirst();
  }

  private Optional<RoleDescriptor> basic(Request request) {
    String credentials = credentials(request.header("Authorization"));
    int colon = credentials.indexOf(':');
    if (colon <= 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          logins.checkPassword(
              credentials.substring(0, colon), credentials.substring(colon + 1), request.client()));
    } catch (SqlException _) {
      return Optional.empty();
    }
  }

  private static String credentials(String header) {
    if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      return "";
    }
    try {
      return new String(
          Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()), UTF_8);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }
}
