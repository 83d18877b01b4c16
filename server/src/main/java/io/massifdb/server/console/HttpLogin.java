package io.massifdb.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.sqlengine.audit.AuditEvent;
import io.massifdb.sqlengine.audit.AuditLog;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lets a request pass that brings a superuser's password over TLS (Basic authentication). */
public final class HttpLogin {
  private static final String SCHEME = "Basic ";
  private static final Pattern HOST = Pattern.compile("[\\w.:\\[\\]-]+");
  private static final Pattern PATH = Pattern.compile("/[\\w./-]*");
  private static final Response CHALLENGE =
      Response.text(401, "log in as a superuser")
          .withHeader("WWW-Authenticate", "Basic realm=\"MassifDB\", charset=\"UTF-8\"");

  /** Checks a password as an SQL login does, with its throttling and its audit events. */
  public interface PasswordCheck {
    /** Throws {@link SqlException} if the role may not log in. May block. */
    RoleDescriptor check(String user, String password, InetSocketAddress client);
  }

  private final PasswordCheck passwords;
  private final AuditLog audit;

  public HttpLogin(PasswordCheck passwords, AuditLog audit) {
    this.passwords = passwords;
    this.audit = audit;
  }

  /** The answer to a request in plain text. It never asks for a password, and reads none. */
  static Response redirectToTls(Request request) {
    Response response = Response.text(403, "this route needs HTTPS, on the same port");
    if (!HOST.matcher(request.host()).matches() || !PATH.matcher(request.path()).matches()) {
      return response;
    }
    return new Response(307, response.type(), response.body())
        .withHeader("Location", "https://" + request.host() + request.path());
  }

  /** The refusal of an encrypted request, or empty if it may pass. */
  Optional<Response> refusal(Request request) {
    String credentials = credentials(request.authorization());
    int colon = credentials.indexOf(':');
    if (colon <= 0) {
      return Optional.of(CHALLENGE);
    }
    RoleDescriptor role;
    try {
      role =
          passwords.check(
              credentials.substring(0, colon), credentials.substring(colon + 1), request.client());
    } catch (SqlException _) {
      return Optional.of(CHALLENGE);
    }
    if (role.superuser()) {
      return Optional.empty();
    }
    InetSocketAddress client = request.client();
    audit.record(
        AuditEvent.of(AuditEvent.Kind.DENIED)
            .with("user", role.name())
            .with("client", client.getAddress().getHostAddress())
            .with("port", client.getPort())
            .with("route", request.path())
            .with("reason", "not a superuser"));
    return Optional.of(Response.text(403, "only a superuser may use this route"));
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
