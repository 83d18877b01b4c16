package io.massifdb.server.console;

import java.util.Map;

/** An HTTP response; the body is sent as UTF-8. */
record Response(int status, String type, String body, Map<String, String> headers) {
  Response(int status, String type, String body) {
    this(status, type, body, Map.of());
  }

  static Response text(int status, String line) {
    return new Response(status, "text/plain; charset=utf-8", line + "\n");
  }

  Response withHeader(String name, String value) {
    return new Response(status, type, body, Map.of(name, value));
  }
}
