package io.massifdb.server.console.api;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A search term from the user; null matches everything.
public record NameSearch(@Nullable String text) {
  boolean finds(String name) {
    return text == null || name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
  }
}
