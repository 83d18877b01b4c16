package io.massifdb.sqlengine.session.resources;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A session's settings and role as one text, which a driver carries to another session (ADR 0164).
/// The text includes the defaults of the database and the role, since those may have changed by
/// then. It grants nothing: each value passes the checks of SET.
public final class CarriedSettings {
  public static final String SETTING = "massif.session_settings";

  /// An entry of the text that is no setting. It has the ids of the roles that the session has
  /// assumed, because another role may have taken the name of one.
  private static final String ROLE_IDS = "role ids";

  private final SessionSettings settings;
  private final SessionUser user;
  private final BlockStatus status;
  private final SessionSequences sequences;

  public CarriedSettings(
      SessionSettings settings, SessionUser user, BlockStatus status, SessionSequences sequences) {
    this.settings = settings;
    this.user = user;
    this.status = status;
    this.sequences = sequences;
  }

  /// Returns the values that remain if the open transaction is lost, in the form of a URL's query.
  String text() {
    StringJoiner text = new StringJoiner("&");
    Map<String, String> values = new TreeMap<>(settings.committed());
    values.put(ROLE_IDS, roleIds(values));
    values.forEach((name, value) ->
        text.add(URLEncoder.encode(name, UTF_8) + "=" + URLEncoder.encode(value, UTF_8)));
    return text.toString();
  }

  private String roleIds(Map<String, String> values) {
    return user.assumedId(values.get(SettingDefinition.SESSION))
        + "-"
        + user.assumedId(values.get(SettingDefinition.ROLE));
  }

  /// Makes this session like the one that gave the text, or throws. The values of `currval` are
  /// forgotten, because the other session may have drawn newer ones.
  public void adopt(String text) {
    if (status.inBlock()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          "SET " + SETTING + " cannot run inside a transaction block");
    }
    Map<String, String> wanted = parse(text);
    String roleIds = wanted.remove(ROLE_IDS);
    status.ensure();
    sequences.forgetValues();
    Map<String, String> present = settings.committed();
    Set<String> names = new TreeSet<>(wanted.keySet());
    names.addAll(present.keySet());
    names.removeIf(
        it -> SettingDefinition.namesUser(it) || Objects.equals(wanted.get(it), present.get(it)));
    // Either the login or the role that it has assumed may have the right to a setting.
    user.setSession(null, false);
    List<String> needRole = new ArrayList<>();
    for (String name : names) {
      try {
        set(name, wanted.get(name));
      } catch (SqlException e) {
        if (!e.state().equals(SqlState.INSUFFICIENT_PRIVILEGE)) {
          throw e;
        }
        needRole.add(name);
      }
    }
    user.setSession(wanted.get(SettingDefinition.SESSION), false);
    user.set(SettingDefinition.ROLE, wanted.get(SettingDefinition.ROLE), false);
    if (roleIds != null && !roleIds.equals(roleIds(wanted))) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a role was replaced after the session had assumed it");
    }
    needRole.forEach(name -> set(name, wanted.get(name)));
  }

  /// @param value null if the other session had none
  private void set(String name, @Nullable String value) {
    if (value == null) {
      settings.clear(name);
      return;
    }
    settings.set(name, value, false);
    if (!value.equals(settings.find(name))) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "parameter \"" + name + "\" cannot be given the value that it had");
    }
  }

  private static Map<String, String> parse(String text) {
    Map<String, String> values = new TreeMap<>();
    for (String pair : text.split("&", -1)) {
      String[] parts = pair.split("=", -1);
      if (parts.length != 2) {
        throw invalid();
      }
      try {
        values.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8));
      } catch (IllegalArgumentException _) {
        throw invalid();
      }
    }
    // No SET can store a zero byte, which would end a string of the protocol.
    if (text.contains("%00")) {
      throw invalid();
    }
    return values;
  }

  private static SqlException invalid() {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE, "invalid value for parameter \"" + SETTING + "\"");
  }
}
