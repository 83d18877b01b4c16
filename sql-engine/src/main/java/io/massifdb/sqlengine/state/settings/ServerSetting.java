package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.PostgresSetting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A setting of PostgreSQL's server, which a session can read but not change.
///
/// @param type as in `pg_settings.vartype`
/// @param value unless the node or the cluster has another
/// @param clusterSetting the cluster setting whose value it shows, if any
record ServerSetting(
    String name,
    Context context,
    String type,
    String value,
    @Nullable String unit,
    @Nullable String clusterSetting,
    String description) {

  /// When PostgreSQL lets the setting change, as in `pg_settings.context`.
  enum Context {
    INTERNAL("internal", "cannot be changed"),
    START("postmaster", "cannot be changed without restarting the server"),
    RELOAD("sighup", "cannot be changed now"),
    LOGIN("backend", "cannot be set after connection start"),
    SUPERUSER_LOGIN("superuser-backend", "cannot be set after connection start");

    final String shown;
    private final String refusal;

    Context(String shown, String refusal) {
      this.shown = shown;
      this.refusal = refusal;
    }

    SqlException refusal(String name) {
      return new SqlException(
          SqlState.CANT_CHANGE_RUNTIME_PARAM, "parameter \"" + name + "\" " + refusal);
    }
  }

  /// The value with its unit, as SHOW prints it.
  String show(String present) {
    return new PostgresSetting(name, type, value, List.of(), unit, null, null).show(present);
  }
}
