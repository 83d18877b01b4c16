package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.execution.trigger.TriggerSite;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.plpgsql.Headings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// Defines NEW, OLD, the `TG_` variables and the transition tables of a trigger function.
final class TriggerVariables {
  /// A trigger function has no parameters, so these have the first slots.
  static final List<String> NAMES = Headings.TRIGGER_VARIABLES;

  private static final SqlType ARGUMENTS = SqlType.array(SqlType.TEXT);

  private TriggerVariables() {}

  /// `tableoid` of NEW and OLD is TG_RELID.
  static Variables.Found withSystemColumns(Variables.Found found, List<String> name) {
    boolean tableOid =
        found.parameter() <= NAMES.indexOf("old")
            && found.parts() + 1 == name.size()
            && name.getLast().equals("tableoid");
    return tableOid ? new Variables.Found(NAMES.indexOf("tg_relid"), name.size()) : found;
  }

  /// Returns, for each trigger that calls the function, what gives a frame the types of that call.
  /// If there is no trigger, one entry leaves NEW and OLD without a shape.
  static List<Consumer<Frame>> declarations(RoutineDescriptor function, CatalogSnapshot catalog) {
    List<Consumer<Frame>> entries = new ArrayList<>();
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table) {
        for (Trigger trigger : table.triggers().list()) {
          if (trigger.action().functionId() == function.id()) {
            RowType row = CatalogTypes.rowType(table);
            entries.add(frame -> {
              declare(SqlType.row(row), frame);
              for (String name : List.of(trigger.oldTable(), trigger.newTable())) {
                frame.relations.put(
                    name,
                    new StoredRows(name, Each.map(row.fields(), RowType.Field::name), row.types()));
              }
            });
          }
        }
      }
    }
    return entries.isEmpty() ? List.of(frame -> declare(SqlType.RECORD, frame)) : entries;
  }

  private static void declare(SqlType row, Frame frame) {
    frame.isTrigger = true;
    for (int slot = 0; slot < NAMES.size(); slot++) {
      SqlType type =
          switch (NAMES.get(slot)) {
            case "new", "old" -> row;
            case "tg_when", "tg_level", "tg_op" -> SqlType.TEXT;
            case "tg_relid" -> SqlType.OID;
            case "tg_nargs" -> SqlType.INT4;
            case "tg_argv" -> ARGUMENTS;
            default -> SqlType.NAME;
          };
      frame.define(slot, new Datum(null, type));
    }
  }

  static void define(TriggerCall call, Frame frame) {
    frame.isTrigger = true;
    TriggerSite site = call.site();
    Trigger trigger = site.trigger();
    List<String> arguments = trigger.action().arguments();
    Datum table = new Datum(site.table().name(), SqlType.NAME);
    List<Datum> values =
        List.of(
            new Datum(call.newRow(), site.rowType()),
            new Datum(call.oldRow(), site.rowType()),
            new Datum(trigger.name(), SqlType.NAME),
            Datum.ofText(trigger.time().sql()),
            Datum.ofText(trigger.forEachRow() ? "ROW" : "STATEMENT"),
            Datum.ofText(site.event().name()),
            new Datum(site.table().tableId(), SqlType.OID),
            table,
            table,
            new Datum(site.table().schemaName(), SqlType.NAME),
            new Datum((long) arguments.size(), SqlType.INT4),
            new Datum(
                arguments.isEmpty()
                    ? null
                    : new ArrayValue(
                        SqlType.TEXT,
                        new ArrayList<>(arguments),
                        List.of(arguments.size()),
                        List.of(0)),
                ARGUMENTS));
    for (int slot = 0; slot < values.size(); slot++) {
      frame.define(slot, values.get(slot));
    }
    for (TriggerCall.TransitionTable rows : call.tables()) {
      RowType row = Objects.requireNonNull(site.rowType().row());
      frame.relations.put(
          rows.name(),
          new StoredRows(
              rows.name(), Each.map(row.fields(), RowType.Field::name), rows.rows().types()));
      frame.rows.put(rows.name(), rows.rows());
    }
  }
}
