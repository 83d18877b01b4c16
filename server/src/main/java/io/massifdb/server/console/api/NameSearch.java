package io.massifdb.server.console.api;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What the user has typed into a search field; null finds everything. */
public record NameSearch(@Nullable String text) {
  boolean finds(String name) {
    return text == null || name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
  }
}
