package io.massifdb.sqlengine.state.settings;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A value that follows from a session's settings. It is computed again only after one of them has
/// changed, so that a statement need not look up and parse their texts.
public final class Derived<T> {
  private final SessionSettings settings;
  private final Function<SessionSettings, T> compute;
  private @Nullable Computed<T> last;

  private record Computed<T>(long version, T value) {}

  public Derived(SessionSettings settings, Function<SessionSettings, T> compute) {
    this.settings = settings;
    this.compute = compute;
  }

  public static Derived<Long> number(SessionSettings settings, String name) {
    return new Derived<>(settings, it -> Long.valueOf(it.get(name)));
  }

  public static Derived<Boolean> isOn(SessionSettings settings, String name) {
    return new Derived<>(settings, it -> it.get(name).equals("on"));
  }

  public T get() {
    Computed<T> known = last;
    if (known == null || known.version != settings.version()) {
      known = new Computed<>(settings.version(), compute.apply(settings));
      last = known;
    }
    return known.value;
  }
}
