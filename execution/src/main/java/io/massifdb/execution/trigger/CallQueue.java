package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Any number of calls of row triggers, added first and read afterwards. A few stay in a list; more
/// go to a spool, and so to disk.
final class CallQueue implements AutoCloseable {
  private static final int RECENT_MAX = 32;

  /// The index of the site, the old row and the new row.
  private static final List<SqlType> SPOOLED = List.of(SqlType.INT8, SqlType.BYTEA, SqlType.BYTEA);

  private final Workspace workspace;
  private final List<TriggerCall> recent = new ArrayList<>();
  private final List<Spooled> sites = new ArrayList<>();
  private final Map<SiteKey, Integer> places = new HashMap<>();
  private @Nullable RowSpool spool;
  private long size;

  private record SiteKey(
      long oid, Trigger.Event event, long tableId, long version, @Nullable Owner role) {}

  private record Spooled(TriggerSite site, List<SqlType> types, RowLayout layout) {
    static Spooled of(TriggerSite site) {
      List<SqlType> types = Objects.requireNonNull(site.rowType().row()).types();
      List<RowColumn> columns = new ArrayList<>();
      types.forEach(type -> columns.add(new RowColumn(columns.size() + 1, type, null)));
      return new Spooled(site, types, new RowLayout(columns));
    }

    byte @Nullable [] encode(@Nullable RecordValue row) {
      return row == null ? null : RowCodec.encode(layout, row.values());
    }

    @Nullable RecordValue decode(@Nullable Object row) {
      return row == null
          ? null
          : new RecordValue(types, Arrays.asList(RowCodec.decode(layout, (byte[]) row)));
    }
  }

  CallQueue(Workspace workspace) {
    this.workspace = workspace;
  }

  long size() {
    return size;
  }

  Workspace workspace() {
    return workspace;
  }

  void add(TriggerCall call) {
    recent.add(call);
    size++;
    if (recent.size() < RECENT_MAX) {
      return;
    }
    BatchBuilder rows = new BatchBuilder(SPOOLED);
    for (TriggerCall each : recent) {
      int place = place(each.site());
      rows.appendDatums(
          (long) place,
          sites.get(place).encode(each.oldRow()),
          sites.get(place).encode(each.newRow()));
    }
    recent.clear();
    if (spool == null) {
      spool = new RowSpool(SPOOLED, workspace);
    }
    spool.append(rows.take());
  }

  private int place(TriggerSite site) {
    TableLayout table = site.table();
    return places.computeIfAbsent(
        new SiteKey(
            site.trigger().oid(), site.event(), table.tableId(), table.version(), site.role()),
        _ -> {
          sites.add(Spooled.of(site));
          return sites.size() - 1;
        });
  }

  /// Hands over each call with its number, counted from 0.
  void forEach(ObjLongConsumer<TriggerCall> action) {
    long number = 0;
    Supplier<@Nullable Batch> rows = spool == null ? () -> null : spool.reader();
    for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
      for (int i = 0; i < batch.size(); i++) {
        workspace.evaluation().checkCancelled();
        Spooled of = sites.get(((Long) Objects.requireNonNull(batch.get(i, 0))).intValue());
        action.accept(
            new TriggerCall(
                of.site(), of.decode(batch.get(i, 1)), of.decode(batch.get(i, 2)), List.of()),
            number++);
      }
    }
    for (TriggerCall call : recent) {
      action.accept(call, number++);
    }
  }

  @Override
  public void close() {
    if (spool != null) {
      spool.close();
    }
  }
}
