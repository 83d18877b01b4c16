package io.massifdb.server.session;

import io.massifdb.expression.SqlException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings that a session begins with: defaults of its database and role, then what the
 * start-up message says. The role comes last, when it is known who the user is.
 */
final class SessionStart {
  private static final Logger LOG = LoggerFactory.getLogger(SessionStart.class);

  private final SessionSettings settings;
  private final Map<String, String> defaults;
  private final Map<String, String> parameters;

  /**
   * @param parameters of the start-up message
   */
  SessionStart(
      SessionSettings settings, Map<String, String> defaults, Map<String, String> parameters) {
    this.settings = settings;
    this.defaults = defaults;
    this.parameters = parameters;
  }

  void settings() {
    defaults.forEach(this::applyDefault);
    parameters.forEach((name, value) -> {
      switch (name) {
        case "user", "database", "replication" -> {}
        case "options" -> StartupOptions.parse(value).forEach(this::apply);
        default -> apply(name, value);
      }
    });
  }

  /** What was a value when it was set may be none any more: nobody is kept out by that. */
  private void applyDefault(String name, String value) {
    try {
      apply(name, value);
    } catch (SqlException e) {
      LOG.warn("default of {} is passed over: {}", name, e.getMessage());
    }
  }

  private void apply(String name, String value) {
    if (!SessionUser.isSetting(name)) {
      settings.startWith(name, value);
    }
  }

  /** A role that is asked for. */
  void role(SessionUser user) {
    Map<String, String> given = new LinkedHashMap<>(defaults);
    given.putAll(parameters);
    given.putAll(StartupOptions.parse(given.getOrDefault("options", "")));
    given.forEach((name, value) -> {
      if (SessionUser.isSetting(name)) {
        user.set(name, value, false);
      }
    });
    settings.transactionEnded(true);
  }
}
