package io.massifdb.expression.value;

import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A value of type record: what `ROW(a, b)` makes.
public record RecordValue(List<SqlType> types, List<@Nullable Object> values) {
  public RecordValue(List<SqlType> types, List<@Nullable Object> values) {
    this.types = List.copyOf(types);
    this.values = Collections.unmodifiableList(new ArrayList<>(values));
  }
}
