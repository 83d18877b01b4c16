package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Value;
import org.jspecify.annotations.Nullable;

/// A column of a query's result, before it is projected.
///
/// @param origin null for what is computed
public record Output(String name, Value value, Heading.@Nullable Origin origin) {
  Output with(Value other) {
    return new Output(name, other, origin);
  }
}
