package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `moddatetime(column)`: an updated row gets the time at which its transaction began.
final class ModificationTime {
  private static final Map<TypeKind, ParsedStatement> NOW =
      Map.of(
          TypeKind.TIMESTAMPTZ, SqlParser.parseOne("SELECT CURRENT_TIMESTAMP"),
          TypeKind.TIMESTAMP, SqlParser.parseOne("SELECT LOCALTIMESTAMP"));

  private ModificationTime() {}

  static RecordValue stamp(TriggerCall call, PlanExecutor executor) {
    RecordValue row = call.newRow();
    List<String> arguments = call.trigger().action().arguments();
    if (row == null
        || call.oldRow() == null
        || call.trigger().time() != Trigger.Time.BEFORE
        || arguments.size() != 1) {
      throw new SqlException(
          BuiltInTriggers.PROTOCOL_VIOLATED,
          "moddatetime: must be fired BEFORE UPDATE for each row, with one argument");
    }
    String column = arguments.getFirst();
    String table = call.site().table().name();
    int place = Objects.requireNonNull(call.site().rowType().row()).indexOf(column);
    if (place < 0) {
      throw new SqlException(
          new SqlState("09000"), "\"%s\" has no attribute \"%s\"".formatted(table, column));
    }
    ParsedStatement now = NOW.get(row.types().get(place).kind());
    if (now == null) {
      throw new SqlException(
          new SqlState("09000"),
          "attribute \"%s\" of \"%s\" must be type TIMESTAMP or TIMESTAMPTZ"
              .formatted(column, table));
    }
    List<@Nullable Object> values = new ArrayList<>(row.values());
    values.set(place, executor.compute(executor.plans().of(now, List.of()), List.of()));
    return new RecordValue(row.types(), values);
  }
}
