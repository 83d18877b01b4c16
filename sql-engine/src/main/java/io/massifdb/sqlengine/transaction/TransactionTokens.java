package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.txnlayer.Fate;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;

/**
 * How a client gets the token of its transaction, and what it learns with it when the connection
 * was lost in COMMIT. {@code SHOW massif.transaction_token} always tells it; with {@code
 * massif.report_transaction_token} on, a ParameterStatus does, with the answer to the statement
 * that gave the transaction its anchor, and an empty one when the transaction has ended. Confined
 * to the session's thread.
 */
public final class TransactionTokens {

  private final SessionSettings settings;
  private final SessionTransaction transaction;
  private final Reporter reporter;
  private String reported = "";

  /** Writes a ParameterStatus. */
  public interface Reporter {
    void report(String name, String value);
  }

  public TransactionTokens(
      SessionSettings settings, SessionTransaction transaction, Reporter reporter) {
    this.settings = settings;
    this.transaction = transaction;
    this.reporter = reporter;
  }

  /**
   * Brings {@code massif.transaction_token} up to date if the caller is about to read that setting.
   */
  public void beforeRead(String setting) {
    if (setting.equalsIgnoreCase(SettingDefinition.TRANSACTION_TOKEN)) {
      settings.fix(SettingDefinition.TRANSACTION_TOKEN, transaction.token());
    }
  }

  /** After each statement. */
  public void report() {
    if (settings.get(SettingDefinition.REPORT_TRANSACTION_TOKEN).equals("on")) {
      String present = transaction.inBlock() ? transaction.token() : "";
      if (!present.equals(reported)) {
        reported = present;
        reporter.report(SettingDefinition.TRANSACTION_TOKEN, present);
      }
    }
  }

  /** What became of a transaction; an open one is aborted by the question. */
  public static String status(TransactionCoordinator coordinator, String text) {
    TransactionToken token;
    try {
      token = TransactionToken.decode(text);
    } catch (IllegalArgumentException _) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid transaction token: \"" + text + "\"");
    }
    return switch (coordinator.fate(token)) {
      case Fate.Committed _ -> "committed";
      case Fate.Aborted _ -> "aborted";
      case Fate.Unknown _ -> "unknown";
    };
  }
}
