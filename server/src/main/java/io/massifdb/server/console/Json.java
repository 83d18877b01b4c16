package io.massifdb.server.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// Records, maps and lists as JSON answers. The library is loaded with the first of them.
final class Json {
  private static final ObjectMapper MAPPER =
      new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

  /// The body of every refusal.
  record Failure(String error, @Nullable String sqlstate) {}

  private Json() {}

  static Response of(Object answer) {
    try {
      return new Response(200, Response.JSON, MAPPER.writeValueAsBytes(answer));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Response failure(int status, @Nullable String reason, @Nullable String sqlState) {
    return of(new Failure(String.valueOf(reason), sqlState)).withStatus(status);
  }
}
