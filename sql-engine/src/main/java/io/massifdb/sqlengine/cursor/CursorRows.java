package io.massifdb.sqlengine.cursor;

import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.txnlayer.StatementView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a declared cursor and where it stands: 0 before the first row, n on the n-th, one
 * more behind the last. Rows that were read are kept, so that it can go back, unless NO SCROLL was
 * said.
 */
final class CursorRows {
  private final List<SqlType> types;
  private final CursorShape shape;
  private final @Nullable StatementView view;
  private boolean keeps;
  private final List<@Nullable Object[]> rows = new ArrayList<>();
  private @Nullable ResultCursor source;
  private @Nullable Batch batch;
  private int nextInBatch;

  /** Rows that are not kept any more. */
  private long forgotten;

  private long position;
  private boolean complete;

  CursorRows(ResultCursor source, StatementView view, PlannedStatement plan, boolean keeps) {
    this.source = source;
    this.view = view;
    this.types = plan.types();
    this.shape = CursorShape.of(plan.columns());
    this.keeps = keeps;
  }

  /** Of a statement that has run to its end. */
  CursorRows(List<@Nullable Object[]> all, List<Column> columns) {
    this.view = null;
    this.types = Each.map(columns, Column::type);
    this.shape = CursorShape.of(columns);
    this.keeps = true;
    this.complete = true;
    rows.addAll(all);
  }

  CursorShape shape() {
    return shape;
  }

  /** Null when it stands on no row. */
  @Nullable List<@Nullable Object> currentKey(long tableId) {
    List<@Nullable Object[]> row = current();
    return row.isEmpty() ? null : shape.key(row.getFirst(), tableId);
  }

  /** The rows that FETCH gives; the cursor moves on. */
  List<@Nullable Object[]> fetch(String direction, long count) {
    List<@Nullable Object[]> found = move(direction, count);
    int width = shape.shown().size();
    if (width < types.size() && !found.isEmpty()) {
      found.replaceAll(row -> Arrays.copyOf(row, width));
    }
    return found;
  }

  private List<@Nullable Object[]> move(String direction, long count) {
    return switch (direction) {
      case "forward" -> count < 0 ? backward(-count) : forward(count);
      case "backward" -> count < 0 ? forward(-count) : backward(count);
      case "absolute" -> absolute(count);
      case "relative" -> relative(count);
      default -> throw new AssertionError("unknown direction " + direction);
    };
  }

  private List<@Nullable Object[]> forward(long count) {
    if (count == 0) {
      return current();
    }
    List<@Nullable Object[]> found = new ArrayList<>();
    while (count == Long.MAX_VALUE || found.size() < count) {
      if (!has(position + 1)) {
        position = known() + 1;
        break;
      }
      position++;
      found.add(row(position));
    }
    return found;
  }

  private List<@Nullable Object[]> backward(long count) {
    if (count == 0) {
      return current();
    }
    requireKept();
    List<@Nullable Object[]> found = new ArrayList<>();
    while (count == Long.MAX_VALUE || found.size() < count) {
      if (position <= 1) {
        position = 0;
        break;
      }
      position--;
      found.add(row(position));
    }
    return found;
  }

  private List<@Nullable Object[]> absolute(long count) {
    if (count < 0) {
      readAll();
      return to(known() + 1 + count);
    }
    return to(count);
  }

  private List<@Nullable Object[]> relative(long count) {
    return count == 0 ? current() : to(position + count);
  }

  private List<@Nullable Object[]> to(long wanted) {
    if (wanted < position) {
      requireKept();
    }
    if (wanted <= 0) {
      position = 0;
      return List.of();
    }
    if (!has(wanted)) {
      position = known() + 1;
      return List.of();
    }
    position = wanted;
    return one(row(wanted));
  }

  private List<@Nullable Object[]> current() {
    return position >= 1 && position <= known() ? one(row(position)) : List.of();
  }

  private static List<@Nullable Object[]> one(@Nullable Object[] row) {
    List<@Nullable Object[]> rows = new ArrayList<>(1);
    rows.add(row);
    return rows;
  }

  private void requireKept() {
    if (!keeps) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cursor can only scan forward",
          null,
          "Declare it with SCROLL option to enable backward scan.");
    }
  }

  private long known() {
    return forgotten + rows.size();
  }

  private @Nullable Object[] row(long number) {
    return rows.get((int) (number - forgotten - 1));
  }

  private boolean has(long number) {
    while (known() < number && read()) {
      // Everything happens in the condition.
    }
    return known() >= number;
  }

  /** Reads all that is left: the cursor does not need its transaction any more. */
  void hold() {
    boolean scrolls = keeps;
    keeps = true;
    readAll();
    keeps = scrolls;
  }

  private void readAll() {
    while (read()) {
      // Everything happens in the condition.
    }
  }

  private boolean read() {
    ResultCursor from = source;
    if (complete || from == null || view == null) {
      return false;
    }
    Batch current = batch;
    if (current == null || nextInBatch == current.size()) {
      current = view.<@Nullable Batch>read(from::next);
      batch = current;
      nextInBatch = 0;
      if (current == null) {
        complete = true;
        close();
        return false;
      }
    }
    @Nullable Object[] row = new @Nullable Object[types.size()];
    for (int column = 0; column < row.length; column++) {
      row[column] = current.get(nextInBatch, column);
    }
    nextInBatch++;
    if (!keeps && !rows.isEmpty()) {
      rows.removeFirst();
      forgotten++;
    }
    Headroom.requireNext(rows.size());
    rows.add(row);
    return true;
  }

  /** Rows as a batch for the encoder. */
  Batch batch(List<@Nullable Object[]> some) {
    Vector[] columns =
        Batch.vectors(types.subList(0, shape.shown().size()), Math.max(1, some.size()));
    for (@Nullable Object[] row : some) {
      for (int column = 0; column < columns.length; column++) {
        columns[column].append(row[column]);
      }
    }
    return new Batch(some.size(), columns);
  }

  void close() {
    ResultCursor open = source;
    if (view != null) {
      view.close();
    }
    source = null;
    batch = null;
    if (open != null) {
      open.close();
    }
  }
}
