package io.massifdb.execution.operator;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.AdvisoryLocks;
import io.massifdb.expression.call.Backends;
import io.massifdb.expression.call.CatalogFunctionPort;
import io.massifdb.expression.call.ConnectionEnds;
import io.massifdb.expression.call.CursorPositions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.call.LargeObjects;
import io.massifdb.expression.call.Notifications;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.call.SequenceAccess;
import io.massifdb.expression.call.SlotAccess;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.AddressCipher;
import io.massifdb.expression.zone.Zone;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The session's context, and the current rows of the correlated joins of this query.
public class ScopedEvaluation implements EvaluationContext {
  private final EvaluationContext session;
  private final Map<Integer, @Nullable Object[]> rows = new TreeMap<>();
  private long lastRowNumber;
  private @Nullable DeferredErrors deferred;

  public ScopedEvaluation(EvaluationContext session) {
    this.session = session;
  }

  /// Shared by all scopes of the statement.
  public DeferredErrors deferredErrors() {
    if (deferred == null) {
      deferred =
          session instanceof ScopedEvaluation outer ? outer.deferredErrors() : new DeferredErrors();
    }
    return deferred;
  }

  public void setRow(int id, @Nullable Object[] row) {
    rows.put(id, row);
  }

  @Override
  public void beforeVolatileCall() {
    session.beforeVolatileCall();
  }

  @Override
  public @Nullable Object correlation(int id, int index) {
    @Nullable Object[] row = rows.get(id);
    return row == null ? session.correlation(id, index) : row[index];
  }

  @Override
  public @Nullable Object parameter(int index) {
    return session.parameter(index);
  }

  @Override
  public Zone timeZone() {
    return session.timeZone();
  }

  @Override
  public TextStyle textStyle() {
    return session.textStyle();
  }

  @Override
  public long transactionMicros() {
    return session.transactionMicros();
  }

  @Override
  public long statementMicros() {
    return session.statementMicros();
  }

  @Override
  public long clockMicros() {
    beforeVolatileCall();
    return session.clockMicros();
  }

  @Override
  public int backendPid() {
    return session.backendPid();
  }

  @Override
  public @Nullable ConnectionEnds connectionEnds() {
    return session.connectionEnds();
  }

  @Override
  public String currentQuery() {
    return session.currentQuery();
  }

  @Override
  public int triggerDepth() {
    return session.triggerDepth();
  }

  @Override
  public void sleep(double seconds) {
    beforeVolatileCall();
    session.sleep(seconds);
  }

  @Override
  public double random() {
    beforeVolatileCall();
    return session.random();
  }

  @Override
  public long seededLong() {
    beforeVolatileCall();
    return session.seededLong();
  }

  @Override
  public long ascendingNanos(long stepNanos) {
    beforeVolatileCall();
    return session.ascendingNanos(stepNanos);
  }

  @Override
  public void setSeed(double seed) {
    beforeVolatileCall();
    session.setSeed(seed);
  }

  @Override
  public long randomLong() {
    beforeVolatileCall();
    return session.randomLong();
  }

  @Override
  public long rowNumber() {
    return ++lastRowNumber;
  }

  @Override
  public String currentUser() {
    return session.currentUser();
  }

  @Override
  public String sessionUser() {
    return session.sessionUser();
  }

  @Override
  public @Nullable String systemUser() {
    return session.systemUser();
  }

  @Override
  public String currentDatabase() {
    return session.currentDatabase();
  }

  @Override
  public List<String> searchPath(boolean withImplicit) {
    return session.searchPath(withImplicit);
  }

  @Override
  public @Nullable String setting(String name) {
    return session.setting(name);
  }

  @Override
  public String transactionStatus(String token) {
    beforeVolatileCall();
    return session.transactionStatus(token);
  }

  @Override
  public String changeSetting(String name, @Nullable String value, boolean local) {
    beforeVolatileCall();
    return session.changeSetting(name, value, local);
  }

  @Override
  public SequenceAccess sequences() {
    beforeVolatileCall();
    return session.sequences();
  }

  @Override
  public Backends backends() {
    beforeVolatileCall();
    return session.backends();
  }

  @Override
  public AdvisoryLocks advisoryLocks() {
    beforeVolatileCall();
    return session.advisoryLocks();
  }

  @Override
  public LargeObjects largeObjects() {
    beforeVolatileCall();
    return session.largeObjects();
  }

  @Override
  public CursorPositions cursors() {
    return session.cursors();
  }

  @Override
  public Notifications notifications() {
    beforeVolatileCall();
    return session.notifications();
  }

  @Override
  public RoutinePort routines() {
    return session.routines();
  }

  @Override
  public void admitChecksOf(DomainType domain) {
    session.admitChecksOf(domain);
  }

  @Override
  public HistoryAccess history() {
    return session.history();
  }

  @Override
  public SlotAccess slots() {
    return session.slots();
  }

  @Override
  public boolean showsOids() {
    return session.showsOids();
  }

  @Override
  public boolean hasCatalog() {
    return session.hasCatalog();
  }

  @Override
  public boolean hidesType(String name) {
    return session.hidesType(name);
  }

  @Override
  public boolean movesToFind(TypeKind kind, String name) {
    return session.movesToFind(kind, name);
  }

  @Override
  public CatalogFunctionPort catalog() {
    return session.catalog();
  }

  @Override
  public PostgresVersion postgresVersion() {
    return session.postgresVersion();
  }

  @Override
  public String version() {
    return session.version();
  }

  @Override
  public void checkCancelled() {
    session.checkCancelled();
  }

  @Override
  public boolean hasTransactionId() {
    return session.hasTransactionId();
  }

  @Override
  public long rowStamp() {
    return session.rowStamp();
  }

  @Override
  public AddressCipher addressCipher() {
    return session.addressCipher();
  }

  @Override
  public long transactionId() {
    return session.transactionId();
  }

  @Override
  public long clusterMicros() {
    return session.clusterMicros();
  }

  @Override
  public String exportSnapshot() {
    return session.exportSnapshot();
  }
}
