package io.massifdb.sqlengine.session;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.function.system.CatalogFunctionPort;
import io.massifdb.expression.function.system.SequenceAccess;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.text.TextStyle;
import io.massifdb.expression.zone.TimeZoneSetting;
import io.massifdb.expression.zone.Zone;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.sqlengine.settings.SearchPath;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one execution of a statement may see: its parameters, its time, its session. */
final class SessionEvaluation implements EvaluationContext {
  private static final long SLEEP_PIECE_NANOS = 50_000_000;

  private final Session session;
  private final List<@Nullable Object> parameters;
  private final Clock clock;
  private final RandomSource random;
  private final long statementMicros;
  private String zoneName = "";
  private @Nullable Zone zone;

  SessionEvaluation(
      Session session, List<@Nullable Object> parameters, Clock clock, RandomSource random) {
    this.session = session;
    this.parameters = parameters;
    this.clock = clock;
    this.random = random;
    this.statementMicros = clock.wallMillis() * 1000;
  }

  @Override
  public @Nullable Object parameter(int index) {
    if (index >= parameters.size()) {
      throw new SqlException(SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + (index + 1));
    }
    return parameters.get(index);
  }

  @Override
  public TextStyle textStyle() {
    return session.settings().textStyle();
  }

  /** Asked for with each value: the zone is looked up again only when the setting has changed. */
  @Override
  public Zone timeZone() {
    String name = session.settings().get("TimeZone");
    Zone known = zone;
    if (known == null || !name.equals(zoneName)) {
      known = TimeZoneSetting.parse(name).zone();
      zone = known;
      zoneName = name;
    }
    return known;
  }

  @Override
  public io.massifdb.expression.function.system.Notifications notifications() {
    return session.notifications();
  }

  @Override
  public io.massifdb.expression.function.system.AdvisoryLocks advisoryLocks() {
    return session.advisoryLocks();
  }

  @Override
  public io.massifdb.expression.function.system.LargeObjects largeObjects() {
    return session.largeObjects();
  }

  @Override
  public io.massifdb.expression.function.system.Backends backends() {
    return session.signals();
  }

  @Override
  public long transactionMicros() {
    return session.transactionMicros(statementMicros);
  }

  @Override
  public long statementMicros() {
    return statementMicros;
  }

  @Override
  public long clockMicros() {
    return clock.wallMillis() * 1000;
  }

  @Override
  public int backendPid() {
    return session.processId();
  }

  /** In short pieces, so that a cancelled statement ends soon. */
  @Override
  public void sleep(double seconds) {
    long rest = (long) Math.min(Math.max(seconds, 0) * 1e9, Long.MAX_VALUE / 2.0);
    long end = clock.monotonicNanos() + rest;
    for (; rest > 0; rest = end - clock.monotonicNanos()) {
      session.checkCancelled();
      try {
        clock.sleep(Duration.ofNanos(Math.min(rest, SLEEP_PIECE_NANOS)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
      }
    }
    session.checkCancelled();
  }

  @Override
  public double random() {
    return session.random().next();
  }

  @Override
  public void setSeed(double seed) {
    session.random().seed(seed);
  }

  @Override
  public long randomLong() {
    return random.nextLong();
  }

  @Override
  public String currentUser() {
    return session.user();
  }

  @Override
  public String sessionUser() {
    return session.sessionUser().session();
  }

  @Override
  public String currentDatabase() {
    return session.databaseName();
  }

  @Override
  public List<String> searchPath(boolean withImplicit) {
    SearchPath path = session.searchPath();
    return withImplicit ? CatalogNames.withImplicit(path.all()) : path.named();
  }

  @Override
  public @Nullable String setting(String name) {
    session.noteToken(name);
    return session.settings().find(name) == null ? null : session.settings().show(name);
  }

  @Override
  public String changeSetting(String name, @Nullable String value, boolean local) {
    if (SessionUser.isSetting(name)) {
      session.sessionUser().set(name, value, local);
    } else {
      session.settings().set(name, value, local);
      if (value != null) {
        IgnoredOptions.setting(name, value).ifPresent(session::report);
      }
    }
    return session.settings().show(name);
  }

  @Override
  public long transactionId() {
    return session.transactionId();
  }

  @Override
  public String transactionStatus(String token) {
    return session.transactionStatus(token);
  }

  @Override
  public SequenceAccess sequences() {
    return session.sequences();
  }

  @Override
  public CatalogFunctionPort catalog() {
    return session.catalogFunctions();
  }

  @Override
  public String version() {
    return "PostgreSQL 15.20 (MassifDB " + Version.NUMBER + ")";
  }

  @Override
  public void checkCancelled() {
    session.checkCancelled();
    Work.step();
  }
}
