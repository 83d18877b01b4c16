package io.massifdb.sqlengine.session.protocol;

import io.massifdb.execution.write.fastpath.PipelinedPlans;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the key-based statements that are queued in the input after the running one, and has the
/// transaction read all their keys in one round trip. Each statement then runs as it would alone.
///
/// At READ COMMITTED they share a snapshot. It is taken after the client sent them, so it includes
/// every commit that the client can know of.
final class LookAhead {
  private static final int KEYS_MAX = 256;

  private final ResultSink results;
  private final Characteristics characteristics;
  private final CatalogView catalogView;
  private final LockOwner tableLocks;
  private final PlanExecutor executor;
  private final Map<String, PreparedStatement> statements;
  private final Function<FrontendMessage.Parse, @Nullable PreparedStatement> preparer;

  /// Halved when a lock blocked the read, so that a contended row is not requested again and again.
  private int keysMax = KEYS_MAX;

  private @Nullable Transaction reader;
  private int covered;
  private long catalogVersion;

  /// @param preparer prepares without side effects; returns null if the statement is not a query or
  ///   DML
  LookAhead(
      ResultSink results,
      SessionTransaction transaction,
      PlanExecutor executor,
      Map<String, PreparedStatement> statements,
      Function<FrontendMessage.Parse, @Nullable PreparedStatement> preparer) {
    this.results = results;
    this.characteristics = transaction.characteristics();
    this.catalogView = transaction.schema();
    this.tableLocks = transaction.locks().owner();
    this.executor = executor;
    this.statements = statements;
    this.preparer = preparer;
  }

  /// Whether the keys of the statement that is about to run have been read.
  boolean coversNext() {
    if (reader == null) {
      return false;
    }
    // Rows must not be older than their descriptors.
    if (covered > 0 && catalogView.catalog().version() == catalogVersion) {
      if (reader.reads().keepReadAhead()) {
        covered--;
        return true;
      }
      keysMax /= 2;
    }
    end();
    return false;
  }

  /// Reads the keys of the statement that is about to run, and of those that follow it.
  void begin(Portal portal, PlannedStatement plan, MessageLookahead upcoming) {
    List<KeyRead> reads = new ArrayList<>();
    if (!addReads(plan, portal.parameters(), reads)) {
      return;
    }
    int following =
        executor.plans().withoutLocks(() -> addFollowing(plan, upcoming.messages(), reads));
    if (following == 0) {
      keysMax = Math.min(KEYS_MAX, keysMax + 1);
      return;
    }
    Transaction open = executor.beginStatement(plan);
    reader = open;
    catalogVersion = catalogView.catalog().version();
    if (open.reads().readAhead(reads) && open.reads().keepReadAhead()) {
      covered = following;
      keysMax = Math.min(KEYS_MAX, 2 * keysMax);
    } else {
      keysMax = Math.min(keysMax, reads.size()) / 2;
    }
  }

  /// Releases the locks taken for statements that have not run.
  void end() {
    if (reader != null) {
      reader.reads().endReadAhead();
    }
    reader = null;
    covered = 0;
  }

  /// Adds the reads of the following statements, and returns how many statements that covers.
  private int addFollowing(
      PlannedStatement first, Supplier<@Nullable FrontendMessage> messages, List<KeyRead> reads) {
    int count = 0;
    PreparedStatement unnamed = statements.get("");
    FrontendMessage.Bind bound = null;
    PreparedStatement statement = null;
    try {
      while (reads.size() < keysMax && count < keysMax) {
        switch (messages.get()) {
          case FrontendMessage.Parse parse when parse.name().isEmpty() ->
              unnamed = preparer.apply(parse);
          case FrontendMessage.Bind bind when bind.portal().isEmpty() -> {
            bound = bind;
            statement = bind.statement().isEmpty() ? unnamed : statements.get(bind.statement());
          }
          case FrontendMessage.Describe _ -> {}
          case FrontendMessage.Execute execute when execute.portal().isEmpty() -> {
            if (bound == null
                || statement == null
                || !addReads(first, statement, bound, execute, reads)) {
              return count;
            }
            bound = null;
            count++;
          }
          case null, default -> {
            return count;
          }
        }
      }
    } catch (SqlException | StackOverflowError _) {
      // The error is raised again when that statement runs.
    }
    return count;
  }

  private boolean addReads(
      PlannedStatement first,
      PreparedStatement statement,
      FrontendMessage.Bind bind,
      FrontendMessage.Execute execute,
      List<KeyRead> reads) {
    ParsedStatement parsed = statement.parsed();
    if (parsed == null
        || parsed.asOf() != null
        || !(parsed.statement() instanceof Statement.Planned)) {
      return false;
    }
    PlannedStatement plan = executor.plans().of(statement, parsed);
    // Locking another table may wait, and row locks taken ahead must not be held during that wait.
    boolean locks = !first.readOnly() || !plan.readOnly();
    if ((locks && !Each.all(plan.locks().tables(), it -> isCovered(it, first)))
        || (execute.maxRows() != 0 && plan.givesRows())) {
      return false;
    }
    return addReads(
        plan,
        ParameterDecoder.decoded(
            bind,
            statement.withCurrentTypes(executor.plans()),
            results.encoding(),
            executor.evaluation(List.of())),
        reads);
  }

  private boolean addReads(
      PlannedStatement plan, List<@Nullable Object> parameters, List<KeyRead> reads) {
    if (!PipelinedPlans.hasKnownKeys(plan.plan())
        || plan.writesRowByRow()
        || (!plan.readOnly() && characteristics.isReadOnly())) {
      return false;
    }
    List<KeyRead> own = new ArrayList<>(1);
    try {
      executor.requireRights(plan);
      PipelinedPlans.addReads(plan.plan(), executor.evaluation(parameters), own);
    } catch (SqlException _) {
      return false; // raised again when the statement runs
    }
    if (reads.size() + own.size() > KEYS_MAX) {
      return false;
    }
    reads.addAll(own);
    return true;
  }

  private boolean isCovered(LockRequest lock, PlannedStatement first) {
    return tableLocks.holds(lock)
        || Each.any(first.locks().tables(), it -> it.name().equals(lock.name()));
  }
}
