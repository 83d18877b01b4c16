package io.massifdb.sqlengine.cursor;

import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.nested.Bindings;
import io.massifdb.sqlengine.nested.NestedStatement;
import io.massifdb.sqlengine.nested.NestedStatements;
import io.massifdb.sqlengine.nested.RowSink;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlengine.prepared.PreparedStatement;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The session's cursors as routines use them. The client can fetch from those that they open. */
public final class RoutineCursors {
  private final SessionTransaction transaction;
  private final Portals portals;
  private final CursorCommands commands;
  private final NestedStatements nested;
  private final java.util.function.LongSupplier nowMicros;
  private long unnamed;

  /** The rows of one FETCH. */
  public record Fetched(List<Column> columns, List<@Nullable Object[]> rows) {}

  public RoutineCursors(
      SessionTransaction transaction,
      Portals portals,
      CursorCommands commands,
      NestedStatements nested,
      java.util.function.LongSupplier nowMicros) {
    this.transaction = transaction;
    this.portals = portals;
    this.commands = commands;
    this.nested = nested;
    this.nowMicros = nowMicros;
  }

  /**
   * Returns the name.
   *
   * @param wanted null for one that is not in use
   */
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
    PlannedStatement plan = nested.plan(query.forCursor(), bindings);
    ResultCursor source = nested.open(plan, bindings);
    portal.knowColumns(CursorShape.of(plan.columns()).shown());
    portal.keep(
        new CursorRows(
            source, transaction.open().suspendStatement(!plan.readOnly()), plan, portal.scrolls()));
  }

  /** A statement that writes, or a command, runs to its end at once. */
  private void complete(Portal portal, NestedStatement statement, Bindings bindings) {
    List<@Nullable Object[]> rows = new ArrayList<>();
    RowSink sink =
        (_, row) -> {
          Headroom.requireNext(rows.size());
          return rows.add(row);
        };
    List<Column> columns = Objects.requireNonNull(nested.run(statement, bindings, sink).columns());
    transaction.nesting().noteNestedEffect();
    portal.knowColumns(columns);
    portal.keep(new CursorRows(rows, columns));
  }

  public Fetched fetch(String name, String direction, long count) {
    Portal portal = find(name);
    return new Fetched(
        commands.columns(portal),
        nested.reading(() -> commands.rows(portal).fetch(direction, count)));
  }

  /** Reads the rest of its rows, so that it outlasts the transaction. */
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

  /** Returns what closes the cursors that are opened from now on, when a subtransaction fails. */
  public Runnable closerOfNew() {
    Set<Portal> before = Set.copyOf(portals.all().values());
    return () ->
        Map.copyOf(portals.all())
            .forEach((name, portal) -> {
              if (!before.contains(portal)) {
                portals.close(name);
              }
            });
  }

  private Portal find(String name) {
    Portal portal = portals.find(name);
    if (portal == null) {
      throw CursorCommands.noCursor(name);
    }
    return portal;
  }
}
