package io.massifdb.sqlengine.session;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.DefaultIsolation;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.activity.ShownActivity;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.audit.AuditEvent;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.settings.DefaultSettings;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SearchPath;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.SessionUsage;
import io.massifdb.sqlengine.transaction.user.CatalogPast;
import io.massifdb.sqlengine.transaction.user.Login;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Turns a client's start-up message into a session: finds the role and the database, applies the
/// settings, and checks the CONNECT privilege.
///
/// Throws 28000 when the authenticated role is gone, 3D000 when there is no such database.
final class SessionOpening {
  private final SqlServices services;
  private final MessageWriter writer;
  private final int processId;
  private final String login;
  private final List<IgnoredNotice> notices;
  private final ShownActivity activity;
  private final SessionTransaction transaction;
  private final SessionContext context;

  SessionOpening(
      SqlServices services,
      MessageWriter writer,
      int processId,
      Map<String, String> parameters,
      Authentication authentication) {
    this.services = services;
    this.writer = writer;
    this.processId = processId;
    this.login = parameters.getOrDefault("user", "massif");
    Login identity = Login.of(login, authentication, services.catalog().latest());
    String database = parameters.getOrDefault("database", login);
    DatabaseDescriptor descriptor =
        services
            .catalog()
            .latest()
            .database(database)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.INVALID_CATALOG_NAME, "database \"" + database + "\" does not exist"));
    long databaseId = descriptor.id();
    SessionSettings settings = new SessionSettings();
    settings.askForPostgresVersion(() -> services.catalog().latest().postgresVersion());
    settings.fix("lc_collate", descriptor.locale().lcCollate());
    settings.fix("lc_ctype", descriptor.locale().lcCtype());
    settings.fix("is_superuser", identity.superuser() ? "on" : "off");
    settings.fix(
        SettingDefinition.SLOW_STATEMENTS, Long.toString(services.telemetry().slowMillis()));
    settings.fix(
        "default_transaction_isolation", services.settings().get(DefaultIsolation.SETTING));
    Map<String, String> defaults =
        new LinkedHashMap<>(DefaultSettings.of(services.catalog().latest(), databaseId, login));
    if (ChangeStreams.areAskedFor(parameters)) {
      // Streams ignore policies, so an initial copy that policies would filter must fail rather
      // than miss rows.
      defaults.putIfAbsent("row_security", "off");
    }
    SessionStart start =
        new SessionStart(
            settings, defaults, parameters, authentication instanceof Authentication.Internal);
    start.settings();
    writer.filterNotices(settings::wantsNotice);
    this.activity = new ShownActivity(services::nowMicros, settings.get("application_name"));
    settings.onChange(this::settingChanged);
    this.transaction =
        new SessionTransaction(
            services.transactions(),
            services.catalog(),
            settings,
            writer,
            new ShownTransaction(
                services.backends().contention().recent(), processId, login, activity));
    SessionUser user =
        new SessionUser(
            identity,
            databaseId,
            settings,
            this::catalogOfRights,
            new CatalogPast(
                transaction.status(), transaction.kv(), transaction.schema(), services.history()));
    if (!(authentication instanceof Authentication.Internal)) {
      Authorizer.checkConnect(
          user.rights(), database, services.catalog().latest().database(databaseId).orElse(null));
    }
    if (ChangeStreams.areAskedFor(parameters)) {
      Authorizer.checkReplication(user.rights(), login, "start walsender");
    }
    start.role(user);
    this.notices = start.notices();
    SearchPath searchPath =
        new SearchPath(
            transaction.schema(),
            databaseId,
            settings,
            user,
            services.backends().local().temporarySchemas());
    Interruption interruption = new Interruption(services.clock(), transaction.kv()::cancel);
    SessionUsage usage =
        new SessionUsage(
            services.catalog(),
            services.statistics(),
            services.usage(),
            services.spill(),
            services.clock(),
            databaseId,
            user,
            transaction.status(),
            transaction.schema());
    transaction.status().onEnd(usage::transactionEnded);
    this.context =
        new SessionContext(
            databaseId,
            user,
            settings,
            searchPath,
            interruption,
            activity.progress(),
            new RunningStatement(transaction.shown().waits(), activity),
            usage);
  }

  /// Privileges come from the current catalog, even if the transaction reads the past.
  private CatalogSnapshot catalogOfRights() {
    return transaction.kv().readsPast() || transaction.status().isIdle()
        ? services.catalog().latest()
        : transaction.schema().catalog();
  }

  private void settingChanged(String name, String value) {
    writer.parameterStatus(name, value);
    if (name.equals("application_name")) {
      activity.application(value);
    }
  }

  String login() {
    return login;
  }

  List<IgnoredNotice> notices() {
    return notices;
  }

  ShownActivity activity() {
    return activity;
  }

  SessionTransaction transaction() {
    return transaction;
  }

  SessionContext context() {
    return context;
  }

  /// Adds the session's current identity to an audit event.
  AuditEvent identify(AuditEvent event, String client) {
    return event
        .with("client", client)
        .with("user", login)
        .with("role", context.user().current())
        .with(
            "database",
            services
                .catalog()
                .latest()
                .database(context.databaseId())
                .map(it -> it.name())
                .orElse(null))
        .with("pid", processId);
  }
}
