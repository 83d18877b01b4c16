package io.massifdb.sqlengine.statement.cursor;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.nested.Bindings;
import io.massifdb.sqlengine.execution.nested.NestedStatement;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.nested.RowSink;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.CursorRows;
import io.massifdb.sqlengine.execution.portal.CursorShape;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.DeferredWork;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.Nesting;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Scrolling;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The session's cursors as routines use them. The client can fetch from those that they open.
public final class RoutineCursors {
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final Nesting nesting;
  private final DeferredWork deferredWork;
  private final Portals portals;
  private final CursorCommands commands;
  private final NestedStatements nested;
  private final java.util.function.LongSupplier nowMicros;
  private long unnamed;

  /// The outcome of a FETCH or MOVE: how many rows it passed, and the last of them.
  public record Fetched(List<Column> columns, long count, @Nullable List<@Nullable Object> row) {}

  public RoutineCursors(
      KvTransaction kv,
      CatalogView catalogView,
      Nesting nesting,
      DeferredWork deferredWork,
      Portals portals,
      CursorCommands commands,
      NestedStatements nested,
      java.util.function.LongSupplier nowMicros) {
    this.kv = kv;
    this.catalogView = catalogView;
    this.nesting = nesting;
    this.deferredWork = deferredWork;
    this.portals = portals;
    this.commands = commands;
    this.nested = nested;
    this.nowMicros = nowMicros;
  }

  /// Opens a cursor and returns its name.
  ///
  /// @param wanted null to generate an unused name
  public String open(
      @Nullable String wanted, NestedStatement query, Bindings bindings, boolean scrolls) {
    if (wanted != null && portals.find(wanted) != null) {
      throw new SqlException(SqlState.DUPLICATE_CURSOR, "cursor \"" + wanted + "\" already in use");
    }
    ParsedStatement parsed = query.parsed();
    String name = wanted;
    while (name == null || portals.find(name) != null) {
      name = "<unnamed portal " + ++unnamed + ">";
    }
    Portal portal =
        new Portal(
                new PreparedStatement(parsed.sql(), parsed, List.of(), List.of()),
                List.of(),
                new short[0])
            .declared(scrolls, false)
            .createdAt(nowMicros.getAsLong());
    if (parsed.statement() instanceof Statement.Query
        && !(nested.plan(query, bindings).plan() instanceof PhysicalPlan.WithSteps)) {
      stream(portal, query, bindings);
    } else {
      complete(portal, query, bindings);
    }
    portals.put(name, portal);
    return name;
  }

  private void stream(Portal portal, NestedStatement query, Bindings bindings) {
    PlannedStatement plan = nested.forRun(query.forCursor(), bindings);
    ResultCursor source = nested.open(plan, bindings);
    portal.knowColumns(CursorShape.of(plan.columns()).shown());
    portal.keep(
        new CursorRows(
                source,
                kv,
                catalogView,
                deferredWork,
                plan,
                Scrolling.of(portal.scrolls()),
                memory(),
                commands.spill())
            .counted(bindings.values()));
  }

  /// A statement that writes, or a command, runs to its end at once.
  private void complete(Portal portal, NestedStatement statement, Bindings bindings) {
    RowSink sink =
        (columns, row) -> {
          keptRows(portal, columns).append(row);
          return true;
        };
    try {
      var _ =
          keptRows(portal, Objects.requireNonNull(nested.run(statement, bindings, sink).columns()));
    } catch (RuntimeException | Error e) {
      portal.close();
      throw e;
    }
    nesting.noteNestedEffect();
  }

  private CursorRows keptRows(Portal portal, List<Column> columns) {
    if (portal.rows() == null) {
      portal.knowColumns(columns);
      portal.keep(new CursorRows(columns, memory(), commands.spill()).counted(List.of()));
    }
    return commands.rows(portal);
  }

  /// Returns the memory account that cursors share with the variables of routines.
  public SessionMemory memory() {
    return commands.memory();
  }

  public Fetched fetch(String name, String direction, long count) {
    Portal portal = find(name);
    List<Column> columns = commands.columns(portal);
    @Nullable Object[][] last = new Object[1][];
    long passed =
        nested.reading(() -> commands.rows(portal).fetch(direction, count, row -> last[0] = row));
    return new Fetched(
        columns, passed, passed == 0 ? null : Arrays.asList(Objects.requireNonNull(last[0])));
  }

  /// Reads the cursor's remaining rows, so that it outlives the transaction.
  public void hold(String name) {
    Portal portal = find(name);
    var _ =
        nested.reading(() -> {
          commands.hold(portal);
          return portal;
        });
  }

  public void close(String name) {
    var _ = find(name);
    portals.close(name);
  }

  public void closeIfOpen(String name) {
    portals.close(name);
  }

  /// Returns an action that closes all cursors opened after this call, for when a subtransaction
  /// fails.
  public Runnable closerOfNew() {
    return portals.closerOfNew();
  }

  private Portal find(String name) {
    Portal portal = portals.find(name);
    if (portal == null) {
      throw Portals.noCursor(name);
    }
    return portal;
  }
}
