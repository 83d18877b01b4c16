package io.massifdb.sqlengine.session;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies a session's initial settings: the defaults of its database and role, then the start-up
/// message. The settings that choose the role come last, once the user is known.
public final class SessionStart {
  private static final Logger LOG = LoggerFactory.getLogger(SessionStart.class);

  private final SessionSettings settings;
  private final Map<String, String> defaults;
  private final Map<String, String> parameters;
  private final boolean byServer;
  private final List<IgnoredNotice> notices = new ArrayList<>();

  /// @param parameters the parameters of the start-up message
  /// @param byServer whether the server itself chose them, and so needs no permission
  public SessionStart(
      SessionSettings settings,
      Map<String, String> defaults,
      Map<String, String> parameters,
      boolean byServer) {
    this.byServer = byServer;
    this.settings = settings;
    this.defaults = defaults;
    this.parameters = parameters;
  }

  public void settings() {
    defaults.forEach(this::applyDefault);
    parameters.forEach((name, value) -> {
      switch (name) {
        case "user", "database", "replication" -> {}
        case "options" -> StartupOptions.parseAll(value).forEach(this::applyRequested);
        default -> applyRequested(name, value);
      }
    });
  }

  /// Returns notices about the requested settings that were ignored.
  public List<IgnoredNotice> notices() {
    return List.copyOf(notices);
  }

  /// A client relies on what it asks for, so a request that cannot be met refuses the login.
  private void applyRequested(String name, String value) {
    if (!byServer) {
      settings.requireSettable(name);
    }
    apply(name, value);
    IgnoredOptions.setting(name, value).ifPresent(notices::add);
  }

  /// A stored default may no longer be valid. As in PostgreSQL, that must not prevent a login.
  private void applyDefault(String name, String value) {
    try {
      apply(name, value);
    } catch (SqlException e) {
      LOG.warn("ignoring the default of {}: {}", name, e.getMessage());
      notices.add(Ignored.UNSUPPORTED_VALUE.of("default of parameter", name));
    }
  }

  private void apply(String name, String value) {
    if (!SettingDefinition.namesUser(name)) {
      settings.startWith(name, value);
    }
  }

  /// A role that the client requests must be permitted. A default role that is not permitted is
  /// skipped.
  public void role(SessionUser user) {
    Map<String, String> given = new LinkedHashMap<>(parameters);
    given.putAll(StartupOptions.parse(given.getOrDefault("options", "")));
    defaults.forEach((name, value) -> {
      if (SettingDefinition.namesUser(name) && !given.containsKey(name)) {
        try {
          user.set(name, value, false);
        } catch (SqlException _) {
          notices.add(Ignored.DEFAULT_ROLE.of("default " + name, value));
        }
      }
    });
    given.forEach((name, value) -> {
      if (SettingDefinition.namesUser(name)) {
        user.set(name, value, false);
      }
    });
    settings.transactionEnded(true);
  }
}
