package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.RepeatedCommits;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;

/// Gives a client the token of its transaction, with which it can learn the outcome if the
/// connection is lost during COMMIT. `SHOW massif.transaction_token` always returns the token. With
/// `massif.report_transaction_token` on, it is also sent as a ParameterStatus with the reply to the
/// statement that gave the transaction its anchor, and an empty one is sent when the transaction
/// ends. Confined to the session's thread.
public final class TransactionTokens {

  private final SessionSettings settings;
  private final Derived<Boolean> isReported;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final Reporter reporter;
  private String reported = "";

  /// Writes a ParameterStatus.
  public interface Reporter {
    void report(String name, String value);
  }

  public TransactionTokens(
      SessionSettings settings, BlockStatus status, KvTransaction kv, Reporter reporter) {
    this.settings = settings;
    this.isReported = Derived.isOn(settings, SettingDefinition.REPORT_TRANSACTION_TOKEN);
    this.status = status;
    this.kv = kv;
    this.reporter = reporter;
  }

  /// Brings `massif.transaction_token` up to date if the caller is about to read that setting.
  public void beforeRead(String setting) {
    if (setting.equalsIgnoreCase(SettingDefinition.TRANSACTION_TOKEN)) {
      settings.fix(SettingDefinition.TRANSACTION_TOKEN, kv.token());
    }
  }

  /// Reports the token if it has changed. Called after each statement.
  public void report() {
    if (isReported.get()) {
      String present = status.inBlock() ? kv.token() : "";
      if (!present.equals(reported)) {
        reported = present;
        reporter.report(SettingDefinition.TRANSACTION_TOKEN, present);
      }
    }
  }

  /// Returns the outcome of a transaction. Asking aborts one that is still open.
  public static String status(TransactionCoordinator coordinator, String text) {
    TransactionToken token;
    try {
      token = TransactionToken.decode(text);
    } catch (IllegalArgumentException _) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid transaction token: \"" + text + "\"");
    }
    return new RepeatedCommits(coordinator).status(token);
  }
}
