package io.massifdb.sqlengine.statement.cursor;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.CursorRows;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.statement.prepared.StatementPreparer;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.DeferredWork;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Scrolling;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// DECLARE, FETCH, MOVE and CLOSE, and the reading of cursors WITH HOLD before a commit.
public final class CursorCommands {
  private final SpillSpace spill;
  private final Clock clock;
  private final ResultSink results;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final DeferredWork deferredWork;
  private final Portals portals;
  private final StatementPreparer preparer;
  private final PlanExecutor executor;
  private final SessionMemory memory;

  public CursorCommands(
      MemoryPool memoryPool,
      SpillSpace spill,
      Clock clock,
      ResultSink results,
      BlockStatus status,
      KvTransaction kv,
      CatalogView catalogView,
      DeferredWork deferredWork,
      Portals portals,
      StatementPreparer preparer,
      PlanExecutor executor) {
    this.spill = spill;
    this.clock = clock;
    this.results = results;
    this.status = status;
    this.kv = kv;
    this.catalogView = catalogView;
    this.deferredWork = deferredWork;
    this.portals = portals;
    this.preparer = preparer;
    this.executor = executor;
    this.memory = new SessionMemory(memoryPool, () -> executor.memoryBudget().limitBytes());
  }

  public void declare(Utility.DeclareCursor cursor, ParsedStatement parsed, Arguments arguments) {
    arguments.requireFor(parsed);
    if (!status.inBlock() && !cursor.hold()) {
      throw new SqlException(
          SqlState.NO_ACTIVE_SQL_TRANSACTION,
          "DECLARE CURSOR can only be used in transaction blocks");
    }
    if (portals.find(cursor.name()) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + cursor.name() + "\" already exists");
    }
    PreparedStatement prepared =
        preparer.prepare(SqlParser.parseOne(cursor.querySql()), arguments.types());
    status.ensure();
    Portal portal =
        new Portal(prepared, arguments.values(), cursor.binary() ? new short[] {1} : new short[0])
            .declared(cursor.scrolling() == Scrolling.ALWAYS, cursor.hold())
            .declaredBy(parsed.sql())
            .createdAt(clock.wallMillis() * 1000);
    portal.keep(cursorRows(portal, cursor.scrolling()));
    portals.put(cursor.name(), portal);
  }

  public void fetch(Utility.Fetch fetch, Arguments arguments, boolean describeRows) {
    Portal portal = portals.find(fetch.cursor());
    if (portal == null) {
      throw Portals.noCursor(fetch.cursor());
    }
    status.ensure();
    fetch(portal, fetch, arguments, describeRows);
  }

  /// Runs FETCH or MOVE, and writes the row description, the rows and the command tag.
  private void fetch(
      Portal portal, Utility.Fetch fetch, Arguments arguments, boolean describeRows) {
    CursorRows rows = rows(portal);
    if (fetch.move()) {
      long moved = rows.fetch(fetch.direction(), fetch.count(), null);
      results.commandComplete(fetch.tag() + " " + moved);
      return;
    }
    List<Column> columns = columns(portal);
    // The formats from Bind override the cursor's BINARY option.
    short[] formats = describeRows ? portal.resultFormats() : arguments.formats();
    if (describeRows) {
      results.rowDescription(ResultEncoder.withFormats(columns, formats));
    }
    List<SqlType> types = Each.map(columns, Column::type);
    ResultEncoder encoder =
        new ResultEncoder(results, executor.evaluation(List.of()), types, formats);
    BatchBuilder pending = new BatchBuilder(types);
    long fetched =
        rows.fetch(
            fetch.direction(),
            fetch.count(),
            row -> {
              pending.appendDatums(row);
              if (pending.isFullOrLarge()) {
                send(pending, encoder);
              }
            });
    send(pending, encoder);
    results.commandComplete(fetch.tag() + " " + fetched);
  }

  private static void send(BatchBuilder pending, ResultEncoder encoder) {
    int count = pending.size();
    if (count > 0) {
      encoder.rows(pending.take(), 0, count);
    }
  }

  /// @param name null for CLOSE ALL
  public void close(@Nullable String name) {
    if (name == null) {
      portals.closeAll();
    } else {
      if (portals.find(name) == null) {
        throw Portals.noCursor(name);
      }
      portals.close(name);
    }
  }

  /// Reads the remaining rows of the cursors WITH HOLD, because their transaction commits.
  public void holdAll() {
    portals.forEachToHold(this::hold);
  }

  SessionMemory memory() {
    return memory;
  }

  SpillSpace spill() {
    return spill;
  }

  CursorRows rows(Portal portal) {
    CursorRows rows = portal.rows();
    if (rows == null) {
      rows = cursorRows(portal, Scrolling.of(portal.scrolls()));
      portal.keep(rows);
    }
    return rows;
  }

  /// Returns the columns of FETCH for a Describe message; none if there is no such cursor.
  public List<Column> columns(
      Utility.Fetch fetch, Function<PreparedStatement, List<Column>> ofStatement) {
    Portal portal = portals.find(fetch.cursor());
    if (portal == null || fetch.move()) {
      return List.of();
    }
    List<Column> known = portal.knownColumns();
    return known != null ? known : ofStatement.apply(portal.statement());
  }

  List<Column> columns(Portal portal) {
    List<Column> known = portal.knownColumns();
    return known != null
        ? known
        : executor
            .plans()
            .of(Objects.requireNonNull(portal.statement().parsed()), portal.statement().given())
            .columns();
  }

  void hold(Portal portal) {
    CursorRows rows = rows(portal);
    if (portal.heldColumns() == null) {
      List<Column> known = portal.knownColumns();
      portal.holdColumns(known != null ? known : preparer.columns(portal.statement()));
    }
    rows.hold();
  }

  /// Opens the rows of a cursor that is being declared.
  private CursorRows cursorRows(Portal portal, Scrolling scrolling) {
    ParsedStatement parsed = Objects.requireNonNull(portal.statement().parsed());
    PlannedStatement plan =
        executor
            .plans()
            .forCursor(parsed.forCursor(), portal.statement().given(), portal.parameters());
    executor.requireRights(plan);
    ResultCursor source = executor.open(plan, executor.evaluation(portal.parameters()));
    return new CursorRows(source, kv, catalogView, deferredWork, plan, scrolling, memory, spill())
        .counted(portal.parameters());
  }
}
