package io.massifdb.expression.function.sqljson;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.json.JsonDateTime;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows of JSON_TABLE for one document, made one at a time. An item is outer-joined with the
/// rows of its nested paths, which follow each other as in a union.
final class JsonTableRows implements Iterator<RecordValue> {
  private final List<SqlType> types;
  private final PathVariables variables;
  private final boolean raises;
  private final EvaluationContext context;
  private final @Nullable Object[] row;
  private final Scan root;
  private int fields;
  private boolean ready;

  /// @param raises whether an error of a row path is raised; else the path selects nothing
  JsonTableRows(
      JsonTableLevel layout,
      Object document,
      PathVariables variables,
      boolean raises,
      List<SqlType> types,
      EvaluationContext context) {
    this.types = types;
    this.variables = variables;
    this.raises = raises;
    this.context = context;
    this.row = new @Nullable Object[types.size()];
    this.root = new Scan(layout);
    root.open(document);
  }

  @Override
  public boolean hasNext() {
    ready = ready || root.advance();
    return ready;
  }

  @Override
  public RecordValue next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    ready = false;
    return new RecordValue(types, Arrays.asList(row.clone()));
  }

  /// The position of one row path among its items. It writes its own fields of the row.
  private final class Scan {
    private final JsonPath path;
    private final List<Consumer<Object>> columns = new ArrayList<>();
    private final List<Scan> nested = new ArrayList<>();
    private final int firstField = fields;
    private final int endField;
    private Iterator<Object> items = Collections.emptyIterator();
    private long ordinal;

    /// The nested path that is being read.
    private int child;

    Scan(JsonTableLevel level) {
      this.path = level.path();
      level.columns().forEach(column -> columns.add(writer(column, fields++)));
      this.endField = fields;
      level.nested().forEach(inner -> nested.add(new Scan(inner)));
    }

    private Consumer<Object> writer(JsonTableLevel.Column column, int field) {
      if (!(column instanceof JsonTableLevel.Queried(JsonQuery query, JsonPath ofColumn))) {
        return _ -> row[field] = ordinal;
      }
      fields += query.hasDefault() ? 1 : 0;
      QueryEvaluation evaluation = new QueryEvaluation(query, types.get(field), context);
      return item -> {
        QueryEvaluation.Result result = evaluation.of(variables.steps(ofColumn, item));
        row[field] = result.value();
        if (query.hasDefault()) {
          row[field + 1] = result.outcome();
        }
      };
    }

    void open(Object parent) {
      List<Object> selected = variables.steps(path, parent).selected(!raises);
      items = Objects.requireNonNullElse(selected, List.of()).iterator();
      ordinal = 0;
      child = nested.size();
    }

    /// Moves to the next row. After the last one, it leaves its fields NULL and returns false.
    boolean advance() {
      context.checkCancelled();
      if (advanceNested()) {
        return true;
      }
      if (!items.hasNext()) {
        Arrays.fill(row, firstField, endField, null);
        return false;
      }
      Object item = asDocument(items.next());
      ordinal++;
      columns.forEach(column -> column.accept(item));
      nested.forEach(scan -> scan.open(item));
      child = 0;
      var _ = advanceNested();
      return true;
    }

    /// A row's item is JSON, in which a time is a string again.
    private static Object asDocument(Object item) {
      return item instanceof JsonDateTime ? item.toString() : item;
    }

    private boolean advanceNested() {
      while (child < nested.size() && !nested.get(child).advance()) {
        child++;
      }
      return child < nested.size();
    }
  }
}
