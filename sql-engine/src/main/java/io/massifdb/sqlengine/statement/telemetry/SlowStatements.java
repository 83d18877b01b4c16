package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.math.BigDecimal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the statements of a session that reach its `log_min_duration_statement`.
public final class SlowStatements {
  private static final Logger LOG = LoggerFactory.getLogger(SlowStatements.class);
  private static final String FIELDS =
      "duration_ms={} lock_ms={} consensus_ms={} oracle_ms={} retries={} rows={} sqlstate={} pid={}"
          + " query_id={} user={} database={} application={} statement={}";
  private static final String STATEMENT = "slow statement: " + FIELDS;
  private static final String REMAINDER = "slow end of statements: " + FIELDS;

  private final SessionNames names;
  private final Derived<Long> slowMillis;

  public SlowStatements(CatalogStore catalog, SessionContext session, int processId) {
    this.names = new SessionNames(catalog, session, processId);
    this.slowMillis = Derived.number(session.settings(), SettingDefinition.SLOW_STATEMENTS);
  }

  public void ends(RunningStatement statement) {
    long millis = slowMillis.get();
    if (millis >= 0 && statement.nanos() >= millis * 1_000_000) {
      log(statement);
    }
  }

  private void log(RunningStatement statement) {
    SqlStateCode outcome = SqlStateCode.of(statement.failure());
    LOG.warn(
        statement.isRemainder() ? REMAINDER : STATEMENT,
        millis(statement.nanos()),
        millis(statement.lockNanos()),
        millis(statement.consensusNanos()),
        millis(statement.oracleNanos()),
        statement.retries(),
        statement.rows(),
        outcome,
        names.processId(),
        new QueryId(statement.queryId()),
        new Quoted(names.user()),
        new Quoted(names.database()),
        new Quoted(names.application()),
        new Quoted(ShownText.of(statement.sql(), outcome)));
  }

  private static BigDecimal millis(long nanos) {
    return BigDecimal.valueOf(nanos / 1000, 3);
  }
}
