package io.massifdb.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The console's pages, from the jar. They hold no data, so they need no login.
final class StaticFiles {
  private static final String PREFIX = "/console/";
  private static final String ICON = "/favicon.ico";
  private static final String PREACT = "/META-INF/resources/webjars/preact/10.28.0/dist/";
  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";
  private static final Map<String, String> LIBRARIES =
      Map.of(
          "vendor/preact.js", PREACT + "preact.module.js",
          "vendor/uplot.js", UPLOT + "uPlot.esm.js",
          "vendor/uplot.css", UPLOT + "uPlot.min.css");

  /// Allows a dot only before the extension, so that no name escapes the folder.
  private static final Pattern NAME = Pattern.compile("[\\w/-]{1,200}\\.(\\w+)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");
  private static final Response NOT_FOUND = Response.text(404, "not found");

  private StaticFiles() {}

  static boolean serves(String path) {
    return path.startsWith(PREFIX) || path.equals(ICON);
  }

  static Response at(String path) {
    return file(path.equals(ICON) ? "icon.svg" : path.substring(PREFIX.length()));
  }

  static Response page() {
    return file("index.html");
  }

  private static Response file(String name) {
    Matcher parts = NAME.matcher(name);
    String type = parts.matches() ? TYPES.get(parts.group(1)) : null;
    if (type == null) {
      return NOT_FOUND;
    }
    String resource = LIBRARIES.getOrDefault(name, "web/" + name);
    try (InputStream content = StaticFiles.class.getResourceAsStream(resource)) {
      return content == null ? NOT_FOUND : new Response(200, type, content.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
