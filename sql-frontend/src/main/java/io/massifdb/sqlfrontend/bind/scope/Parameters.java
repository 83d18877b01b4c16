package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The types of `$1`, `$2` …, as given by the client or inferred from their first conversion.
public final class Parameters {
  private final List<@Nullable SqlType> types = new ArrayList<>();
  private final List<@Nullable SqlType> given;
  private boolean inferred;

  Parameters(List<@Nullable SqlType> given) {
    this.given = given;
    for (SqlType type : given) {
      types.add(type == null || type.equals(SqlType.UNKNOWN) ? null : type.plain());
    }
  }

  /// Returns UNKNOWN until the type is inferred.
  public SqlType type(int index) {
    while (types.size() <= index) {
      types.add(null);
    }
    SqlType type = types.get(index);
    inferred |= type == null;
    return type == null ? SqlType.UNKNOWN : type;
  }

  /// Returns the type as a routine declares its variable, with COLLATE "C"; see
  /// [CodePointCollations].
  public SqlType declaredType(int index) {
    SqlType type = index < given.size() ? given.get(index) : null;
    return type == null ? SqlType.UNKNOWN : type;
  }

  public void infer(int index, SqlType type) {
    if (types.get(index) == null) {
      types.set(index, type.withoutModifiers());
    }
  }

  /// Whether some parameter was met before it had a type.
  public boolean wereInferred() {
    return inferred;
  }

  /// A parameter that nothing restricts is text.
  public List<SqlType> all() {
    List<SqlType> all = new ArrayList<>(types.size());
    for (SqlType type : types) {
      all.add(type == null ? SqlType.TEXT : type);
    }
    return List.copyOf(all);
  }
}
