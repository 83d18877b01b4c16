package io.massifdb.server.console;

import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An HTTP request.
///
/// @param parameters of the form in the body of a POST, else of the query string
record Request(
    String method,
    String path,
    Map<String, List<String>> parameters,
    HttpHeaders headers,
    boolean encrypted,
    InetSocketAddress client) {
  /// Empty if it is absent.
  String header(String name) {
    return headers.get(name, "");
  }

  boolean isPost() {
    return method.equals("POST");
  }

  @Nullable String optional(String name) {
    List<String> values = parameters.get(name);
    return values == null ? null : values.getFirst();
  }

  String text(String name) {
    String value = optional(name);
    if (value == null) {
      throw new Refusal(400, "the parameter " + name + " is missing");
    }
    return value;
  }

  long number(String name, long min, long max) {
    try {
      long number = Long.parseLong(text(name));
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException _) {
      // Refused like a number out of range.
    }
    throw new Refusal(400, "%s must be a whole number from %d to %d".formatted(name, min, max));
  }

  long number(String name, long min, long max, long otherwise) {
    return optional(name) == null ? otherwise : number(name, min, max);
  }

  /// Leaves out the credentials.
  @Override
  public String toString() {
    return method + " " + path;
  }
}
