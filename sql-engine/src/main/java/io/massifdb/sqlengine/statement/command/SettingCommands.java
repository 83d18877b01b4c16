package io.massifdb.sqlengine.statement.command;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.TransactionTokens;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// SET, RESET and SHOW.
public final class SettingCommands {
  private static final Set<String> MODES =
      Set.of("transaction_isolation", "transaction_read_only", "transaction_deferrable");

  private final TextRows rows;
  private final BlockStatus status;
  private final Characteristics characteristics;
  private final SessionSettings settings;
  private final SessionUser user;
  private final TransactionTokens tokens;

  public SettingCommands(
      TextRows rows,
      BlockStatus status,
      Characteristics characteristics,
      SessionSettings settings,
      SessionUser user,
      TransactionTokens tokens) {
    this.rows = rows;
    this.status = status;
    this.characteristics = characteristics;
    this.settings = settings;
    this.user = user;
    this.tokens = tokens;
  }

  public void set(Utility.SetVariable set) {
    status.ensure();
    List<String> values = set.values();
    if (values != null && values.isEmpty()) {
      setFromCurrent(set);
      return;
    }
    if (values == null) {
      requireResettable(set.name());
    }
    switch (set.name().toLowerCase(Locale.ROOT)) {
      case SettingDefinition.ROLE, SettingDefinition.SESSION -> setUser(set);
      case "transaction_isolation", "transaction_read_only" -> {
        if (values != null) {
          characteristics.set(set.name(), values.getFirst(), false);
        }
      }
      default ->
          settings.set(
              set.name(),
              values == null ? null : SessionSettings.joined(set.name(), values),
              set.local());
    }
  }

  /// Gives the present value the lifetime of this SET.
  private void setFromCurrent(Utility.SetVariable set) {
    String value = settings.checked(set.name(), List.of()).value();
    if (SettingDefinition.namesUser(set.name())) {
      user.set(set.name(), value, set.local());
    } else if (!set.name().startsWith("transaction_")) {
      settings.set(set.name(), value, set.local());
    }
  }

  private void setUser(Utility.SetVariable set) {
    List<String> values = set.values();
    String value = values == null ? null : values.getFirst();
    boolean byDefault = value == null || value.equals("default");
    user.set(set.name(), byDefault ? null : value, set.local());
  }

  /// @param name null for RESET ALL
  public void reset(@Nullable String name) {
    status.ensure();
    if (name == null) {
      settings.resetAll();
    } else if (SettingDefinition.namesUser(name)) {
      user.set(name, null, false);
    } else {
      requireResettable(name);
      settings.set(name, null, false);
    }
  }

  /// A reset would pass by the rules for changing the modes of a running transaction.
  private static void requireResettable(String name) {
    if (MODES.contains(name.toLowerCase(Locale.ROOT))) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "parameter \"" + name + "\" cannot be reset");
    }
  }

  public void show(String name, boolean describeRows) {
    tokens.beforeRead(name);
    if (name.equals("all")) {
      rows.describe(columns(name), describeRows);
      for (SettingDefinition definition : SettingDefinition.all()) {
        rows.row(definition.name(), settings.show(definition.name()), definition.description());
      }
      return;
    }

    status.ensure();
    String value = settings.show(name);
    rows.describe(columns(name), describeRows);
    rows.row(value);
  }

  public static List<Column> columns(String name) {
    return name.equals("all")
        ? List.of(
            TextRows.column("name"), TextRows.column("setting"), TextRows.column("description"))
        : List.of(TextRows.column(shownName(name)));
  }

  private static String shownName(String name) {
    SettingDefinition definition = SettingDefinition.find(name);
    return definition == null ? name : definition.name();
  }
}
