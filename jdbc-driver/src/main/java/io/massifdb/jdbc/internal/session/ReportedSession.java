package io.massifdb.jdbc.internal.session;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/// What the server has said of a session with its last answer (ADR 0164). That stays readable when
/// the connection is dead. Of a server that says nothing, the worst is assumed.
public final class ReportedSession {
  /// The start-up option that asks for the reports.
  public static final String REPORT = "massif.report_session";

  private static final String SETTINGS = "massif.session_settings";

  private ReportedSession() {}

  public static boolean isReported(BaseConnection session) {
    return settings(session) != null;
  }

  /// The settings and the role as an opaque text; null if the server reports nothing.
  public static @Nullable String settings(BaseConnection session) {
    return session.getParameterStatus(SETTINGS);
  }

  /// Names something of the session that no other can be given; null if there is nothing.
  public static @Nullable String held(BaseConnection session) {
    String held = session.getParameterStatus("massif.session_holds");
    if (held == null) {
      return "a state that its server does not report";
    }
    return held.isEmpty() ? null : held;
  }

  /// Whether the commit of the open transaction may change the session, as it does after a SET.
  public static boolean changesAtCommit(BaseConnection session) {
    return !isOff(session, "massif.commit_changes_session");
  }

  /// Whether the open transaction, or the one that has just ended, did something that a rollback
  /// does not undo.
  public static boolean hasLastingEffect(BaseConnection session) {
    return !isOff(session, "massif.transaction_has_lasting_effect");
  }

  private static boolean isOff(BaseConnection session, String name) {
    return "off".equals(session.getParameterStatus(name));
  }

  /// Gives an idle session the settings and the role of another, or throws. That takes no round
  /// trip if it has them already, and no value of `currval` that may be outdated.
  public static void copySettings(BaseConnection from, BaseConnection to) throws SQLException {
    giveSettings(settings(from), to);
  }

  /// As [#copySettings], with the text of [#settings].
  public static void giveSettings(@Nullable String settings, BaseConnection to)
      throws SQLException {
    if (settings == null || !isReported(to)) {
      throw new SQLException(
          "the server does not report the state of its sessions", SqlStates.NOT_SUPPORTED);
    }
    if (!settings.equals(settings(to)) || !isOff(to, "massif.session_has_currval")) {
      to.execSQLUpdate("SET " + SETTINGS + " = '" + to.escapeString(settings) + "'");
    }
  }
}
