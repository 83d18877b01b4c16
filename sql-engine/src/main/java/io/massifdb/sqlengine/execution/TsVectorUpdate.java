package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// `tsvector_update_trigger` and its `_column` form. The arguments are the column to fill, the
/// configuration or its column, and the columns of the text.
record TsVectorUpdate(TriggerCall call, PlanExecutor executor) {
  private static final ParsedStatement TO_VECTOR =
      SqlParser.parseOne("SELECT pg_catalog.to_tsvector($1::pg_catalog.regconfig, $2)");

  RecordValue run(boolean configurationIsColumn) {
    RecordValue row = call.newRow();
    List<String> arguments = call.trigger().action().arguments();
    if (row == null || call.trigger().time() != Trigger.Time.BEFORE || arguments.size() < 3) {
      throw new SqlException(
          BuiltInTriggers.PROTOCOL_VIOLATED,
          "tsvector_update_trigger: must be fired BEFORE INSERT or UPDATE for each row, with"
              + " arguments tsvector_field, ts_config, text_field1, ...");
    }
    int target = column(arguments.getFirst(), "tsvector", "tsvector"::equals);
    SqlType type = SqlType.TEXT;
    Object configuration = arguments.get(1);
    if (configurationIsColumn) {
      int place = column(arguments.get(1), "regconfig", "regconfig"::equals);
      type = row.types().get(place);
      configuration = row.values().get(place);
      if (configuration == null) {
        throw new SqlException(
            new SqlState("22004"),
            "configuration column \"" + arguments.get(1) + "\" must not be null");
      }
    } else if (!arguments.get(1).contains(".")) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "text search configuration name \"" + arguments.get(1) + "\" must be schema-qualified");
    }
    StringJoiner text = new StringJoiner(" ");
    for (String name : arguments.subList(2, arguments.size())) {
      if (row.values()
              .get(column(name, "a character", Set.of("text", "varchar", "citext")::contains))
          instanceof String value) {
        text.add(value);
      }
    }
    List<@Nullable Object> values = new ArrayList<>(row.values());
    values.set(
        target,
        executor.compute(
            executor.plans().of(TO_VECTOR, List.of(type, SqlType.TEXT)),
            List.of(configuration, text.toString())));
    return new RecordValue(row.types(), values);
  }

  /// Returns the index of a column whose type name must pass `fits`. `kind` describes the expected
  /// type in the error.
  private int column(String name, String kind, Predicate<String> fits) {
    RowType row = Objects.requireNonNull(call.site().rowType().row());
    int place = row.indexOf(name);
    if (place < 0) {
      throw new SqlException(SqlState.UNDEFINED_COLUMN, "column \"" + name + "\" does not exist");
    }
    if (!fits.test(row.fields().get(place).type().kind().catalogName())) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH, "column \"" + name + "\" is not of " + kind + " type");
    }
    return place;
  }
}
