package io.massifdb.sqlengine.session.resources;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.CatalogFunctionPort;
import io.massifdb.expression.call.ConnectionEnds;
import io.massifdb.expression.call.CursorPositions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.call.SequenceAccess;
import io.massifdb.expression.call.SlotAccess;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.AddressCipher;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.expression.zone.Zone;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.DrawnValues.Kind;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.TransactionTokens;
import io.massifdb.sqlengine.transaction.context.SearchPath;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.systemcatalog.function.CatalogFunctionImplementations;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The evaluation context of one execution of a statement: its parameters, its time and its
/// session.
public final class SessionEvaluation implements EvaluationContext {
  private static final long SLEEP_PIECE_NANOS = 50_000_000;

  private final SessionContext session;
  private final SessionTransaction transaction;
  private final SessionResources resources;
  private final TransactionCoordinator transactions;
  private final Clock clock;
  private final RandomSource random;
  private final List<@Nullable Object> parameters;
  private final long madeMicros;
  private final long statementMicros;
  private final int statement;
  private @Nullable CatalogFunctionImplementations catalogFunctions;
  private long rowStamp = RowStamps.NONE;

  public SessionEvaluation(
      SessionContext session,
      TransactionCoordinator transactions,
      Clock clock,
      RandomSource random,
      SessionTransaction transaction,
      SessionResources resources,
      List<@Nullable Object> parameters) {
    this.session = session;
    this.transactions = transactions;
    this.clock = clock;
    this.random = random;
    this.transaction = transaction;
    this.resources = resources;
    this.parameters = parameters;
    this.madeMicros = clock.wallMillis() * 1000;
    this.statementMicros = transaction.nesting().statementMicros(madeMicros);
    this.statement = transaction.drawn().statement();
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

  @Override
  public Zone timeZone() {
    return session.settings().timeZone();
  }

  @Override
  public io.massifdb.expression.call.Notifications notifications() {
    return resources.notifications();
  }

  @Override
  public io.massifdb.expression.call.AdvisoryLocks advisoryLocks() {
    return resources.advisoryLocks();
  }

  @Override
  public io.massifdb.expression.call.LargeObjects largeObjects() {
    return resources.largeObjects();
  }

  @Override
  public CursorPositions cursors() {
    return resources.portals();
  }

  @Override
  public io.massifdb.expression.call.Backends backends() {
    return resources.signals();
  }

  @Override
  public RoutinePort routines() {
    return resources.routines();
  }

  @Override
  public void admitChecksOf(DomainType domain) {
    if (session.user().isUnasked()) {
      session.user().foreignCode().requireNoneInChecks(domain);
    }
  }

  @Override
  public HistoryAccess history() {
    return resources.history();
  }

  @Override
  public SlotAccess slots() {
    return resources.replication();
  }

  @Override
  public long transactionMicros() {
    return transaction.beganMicros(madeMicros);
  }

  @Override
  public long statementMicros() {
    return transaction.drawn().timeAt(Kind.STATEMENT_TIME, statement, statementMicros);
  }

  @Override
  public long clockMicros() {
    return transaction.drawn().draw(Kind.CLOCK, () -> clock.wallMillis() * 1000);
  }

  @Override
  public long clusterMicros() {
    return ClusterTime.micros(transactions, clock);
  }

  @Override
  public int backendPid() {
    return resources.processId();
  }

  @Override
  public @Nullable ConnectionEnds connectionEnds() {
    return resources.connectionEnds();
  }

  @Override
  public String currentQuery() {
    return session.statement().sql();
  }

  @Override
  public int triggerDepth() {
    return session.statement().triggerDepth();
  }

  /// Sleeps in short intervals, so that a cancelled statement ends soon.
  @Override
  public void sleep(double seconds) {

    long rest = (long) Math.min(Math.max(seconds, 0) * 1e9, Long.MAX_VALUE / 2.0);
    long end = clock.monotonicNanos() + rest;
    for (; rest > 0; rest = end - clock.monotonicNanos()) {
      session.interruption().check();
      try (var _ = transaction.shown().waits().during(WaitEvent.SLEEP)) {
        clock.sleep(Duration.ofNanos(Math.min(rest, SLEEP_PIECE_NANOS)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
      }
    }
    session.interruption().check();
  }

  @Override
  public double random() {
    return resources.random().next();
  }

  @Override
  public long seededLong() {
    return resources.random().nextLong();
  }

  @Override
  public long ascendingNanos(long stepNanos) {
    return transaction
        .drawn()
        .draw(Kind.ASCENDING_CLOCK, () -> resources.ascendingClock().next(stepNanos));
  }

  @Override
  public void setSeed(double seed) {
    resources.random().seed(seed);
  }

  @Override
  public long randomLong() {
    return transaction.drawn().draw(Kind.RANDOM, random::nextLong);
  }

  @Override
  public String currentUser() {
    return session.user().current();
  }

  @Override
  public String sessionUser() {
    return session.user().session();
  }

  @Override
  public @Nullable String systemUser() {
    return session.user().authenticated();
  }

  @Override
  public String currentDatabase() {
    return transaction
        .schema()
        .catalog()
        .database(session.databaseId())
        .map(it -> it.name())
        .orElse("");
  }

  @Override
  public List<String> searchPath(boolean withImplicit) {
    SearchPath path = session.searchPath();
    return withImplicit ? CatalogNames.withImplicit(path.all()) : path.named();
  }

  @Override
  public @Nullable String setting(String name) {
    resources.tokens().beforeRead(name);
    return session.settings().find(name) == null ? null : session.settings().show(name);
  }

  @Override
  public String changeSetting(String name, @Nullable String value, boolean local) {
    if (SettingDefinition.namesUser(name)) {
      session.user().set(name, value, local);
    } else if (SettingDefinition.isTransactionMode(name)) {
      if (value == null) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "parameter \"" + name + "\" cannot be reset");
      }
      transaction.characteristics().set(name, value, true);
    } else {
      session.settings().set(name, value, local);
      if (value != null) {
        IgnoredOptions.setting(name, value).ifPresent(resources::report);
      }
    }
    return session.settings().show(name);
  }

  @Override
  public long rowStamp() {
    if (rowStamp == RowStamps.NONE) {
      rowStamp = resources.nextRowStamp();
    }
    return rowStamp;
  }

  @Override
  public AddressCipher addressCipher() {
    return resources.addressCipher();
  }

  @Override
  public long transactionId() {
    return transaction.kv().showId();
  }

  @Override
  public boolean hasTransactionId() {
    return transaction.kv().hasAssignedId();
  }

  @Override
  public String exportSnapshot() {
    return resources.snapshots().export();
  }

  @Override
  public String transactionStatus(String token) {
    return TransactionTokens.status(transactions, token);
  }

  @Override
  public SequenceAccess sequences() {
    return resources.sequences();
  }

  @Override
  public boolean hasCatalog() {
    return true;
  }

  @Override
  public boolean hidesType(String name) {
    return catalog().hidesType(name);
  }

  @Override
  public CatalogFunctionPort catalog() {
    // Cached, because a query calls such a function for each of its rows.
    SystemContext context = resources.systemContext();
    CatalogFunctionImplementations functions = catalogFunctions;
    if (functions == null || !functions.isFor(context)) {
      functions = new CatalogFunctionImplementations(context);
      catalogFunctions = functions;
    }
    return functions;
  }

  /// At READ COMMITTED the statement has begun with the newest catalog, and keeps it.
  @Override
  public boolean movesToFind(TypeKind kind, String name) {
    return transaction.characteristics().isolation() != IsolationLevel.READ_COMMITTED
        && transaction.schema().moveToFind(newer -> functionsIn(newer).lookUp(kind, name) == null);
  }

  private CatalogFunctionPort functionsIn(CatalogSnapshot catalog) {
    SystemContext now = resources.systemContext();
    return new CatalogFunctionImplementations(
        new SystemContext(
            catalog,
            now.databaseId(),
            now.currentUser(),
            session.searchPath().in(catalog),
            now.state(),
            now.rights()));
  }

  @Override
  public PostgresVersion postgresVersion() {
    return session.settings().postgresVersion();
  }

  @Override
  public String version() {
    return "PostgreSQL " + postgresVersion().release() + " (MassifDB " + Version.NUMBER + ")";
  }

  @Override
  public void checkCancelled() {
    session.interruption().check();
    Work.step();
  }
}
