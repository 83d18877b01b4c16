package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.Locale;

/// The isolation level and access mode of a session's transaction. It keeps the settings
/// `transaction_isolation` and `transaction_read_only` in step with them. DEFERRABLE is only shown,
/// since every read-only transaction has what it promises.
public final class Characteristics {
  private static final String DEFERRABLE = "transaction_deferrable";

  private final KvTransaction kv;
  private final SessionSettings settings;
  private IsolationLevel isolation = IsolationLevel.SERIALIZABLE;
  private boolean readOnly;

  Characteristics(KvTransaction kv, SessionSettings settings) {
    this.kv = kv;
    this.settings = settings;
  }

  public IsolationLevel isolation() {
    return isolation;
  }

  public boolean isReadOnly() {
    return readOnly || kv.aside() != null;
  }

  /// Makes a transaction that has not begun read-only, without showing that in the settings.
  void hintReadOnly() {
    if (!kv.hasBegun()) {
      readOnly = true;
    }
  }

  void makeReadOnly() {
    readOnly = true;
    settings.set("transaction_read_only", "on", true);
  }

  void useDefaults() {
    adopt(settings.get("default_transaction_isolation"), isOn("default_transaction_read_only"));
    show(DEFERRABLE, settings.get("default_transaction_deferrable"));
  }

  /// A rollback to a savepoint restores all settings, and the access mode with them.
  Savepoints.Mark mark() {
    Runnable restore = settings.restorer();
    boolean only = readOnly;
    return () -> {
      restore.run();
      readOnly = only;
    };
  }

  void end() {
    readOnly = false;
  }

  /// Changes a mode by the name of its setting.
  ///
  /// @param inQuery whether a query asks, which counts as the transaction's first
  public void set(String name, String value, boolean inQuery) {
    setModes(
        name.equalsIgnoreCase("transaction_isolation")
            ? new TransactionModes(value, null, null)
            : new TransactionModes(null, SettingDefinition.isOn(name, value), null),
        inQuery || kv.hasBegun());
  }

  public void setModes(TransactionModes modes) {
    setModes(modes, kv.hasBegun());
  }

  private void setModes(TransactionModes modes, boolean begun) {
    String level = modes.isolation();
    Boolean only = modes.readOnly();
    if (level != null) {
      if (begun && isolation != parse(level)) {
        throw new SqlException(
            SqlState.ACTIVE_SQL_TRANSACTION,
            "SET TRANSACTION ISOLATION LEVEL must be called before any query");
      }
      adopt(level, readOnly);
    }
    if (only != null) {
      if ((begun || kv.readsPast()) && readOnly && !only) {
        throw new SqlException(
            SqlState.ACTIVE_SQL_TRANSACTION,
            "transaction read-write mode must be set before any query");
      }
      adopt(settings.get("transaction_isolation"), only);
    }
    Boolean deferrable = modes.deferrable();
    if (deferrable != null) {
      show(DEFERRABLE, deferrable ? "on" : "off");
    }
  }

  /// Returns the modes that AND CHAIN passes to the next transaction.
  public TransactionModes modes() {
    return new TransactionModes(settings.get("transaction_isolation"), readOnly, isOn(DEFERRABLE));
  }

  private void adopt(String level, boolean only) {
    isolation = parse(level);
    readOnly = only;
    show("transaction_isolation", level.toLowerCase(Locale.ROOT));
    show("transaction_read_only", only ? "on" : "off");
  }

  /// Sets the setting only if it differs, which it rarely does.
  private void show(String setting, String value) {
    if (!settings.get(setting).equals(value)) {
      settings.set(setting, value, true);
    }
  }

  private static IsolationLevel parse(String level) {
    return switch (level.toLowerCase(Locale.ROOT)) {
      case "serializable" -> IsolationLevel.SERIALIZABLE;
      case "repeatable read" -> IsolationLevel.REPEATABLE_READ;
      case "read committed", "read uncommitted" -> IsolationLevel.READ_COMMITTED;
      default ->
          throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE, "unknown isolation level \"" + level + "\"");
    };
  }

  private boolean isOn(String setting) {
    return settings.get(setting).equals("on");
  }
}
