package io.massifdb.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;

/// An HTTP response.
@SuppressWarnings("ArrayRecordComponent") // Never compared or changed
record Response(int status, String type, byte[] body, Map<String, String> headers) {
  static final String JSON = "application/json";

  Response(int status, String type, byte[] body) {
    this(status, type, body, Map.of());
  }

  Response(int status, String type, String body) {
    this(status, type, body.getBytes(UTF_8));
  }

  static Response text(int status, String line) {
    return new Response(status, "text/plain; charset=utf-8", line + "\n");
  }

  Response withStatus(int other) {
    return new Response(other, type, body, headers);
  }

  Response withHeader(String name, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(name, value);
    return new Response(status, type, body, all);
  }
}
