package io.massifdb.server.console;

import io.massifdb.cluster.rpc.HostAndPort;
import java.util.Locale;
import java.util.regex.Pattern;

/// Keeps pages of other sites, open in an operator's browser, from using the console.
final class CrossSiteGuard {
  /// A cross-site request with this header needs a CORS preflight, which is never granted.
  private static final String HEADER = "X-Massif-Console";

  /// Addresses, and names that nobody can register: those without a dot and below localhost.
  private static final Pattern UNREGISTERED =
      Pattern.compile("[\\d.]+|\\[[\\w:.%]+]|[\\w-]*|[\\w.-]+\\.localhost");

  private CrossSiteGuard() {}

  static void requireOwnPost(Request request) {
    if (request.isPost() && request.header(HEADER).isEmpty()) {
      throw new Refusal(403, "a POST needs the header " + HEADER + ": 1");
    }
  }

  /// Without TLS, a site can point its own name at this node and then counts as the console's
  /// origin (DNS rebinding). Its requests carry that name.
  static void requireOwnHost(Request request, String advertised) {
    String host = request.header("Host").replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
    if (!UNREGISTERED.matcher(host).matches()
        && !host.equalsIgnoreCase(HostAndPort.parse(advertised).host())) {
      throw new Refusal(
          403,
          "without TLS the console answers only to an IP address, a name without a dot,"
              + " or the host of --advertise-http");
    }
  }
}
