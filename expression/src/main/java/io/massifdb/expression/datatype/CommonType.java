package io.massifdb.expression.datatype;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The type that CASE, COALESCE, UNION, VALUES, ARRAY and the like give their alternatives
/// (`select_common_type`).
public final class CommonType {
  private CommonType() {}

  /// Null when the types do not match (the caller raises 42804); text when all are unknown. Of two
  /// types that convert into each other, as varchar and text do, the first stays. Modifiers stay
  /// when all alternatives have them; a NULL or a string has none.
  public static @Nullable SqlType of(List<SqlType> types) {
    if (CollationDerivation.isNeeded(types)) {
      SqlType common = of(Each.map(types, type -> type.withCollation(null)));
      return common == null
          ? null
          : CollationDerivation.among(types, CollationDerivation.of(types, false), common).plain();
    }
    SqlType chosen = null;
    for (SqlType type : types) {
      if (type.kind() == TypeKind.UNKNOWN) {
        continue;
      }
      if (chosen == null || chosen.equals(type)) {
        chosen = type;
      } else if (chosen.sameKind(type)) {
        chosen = chosen.withoutModifiers();
      } else if (chosen.kind().category() != type.kind().category()) {
        return null;
      } else if (!chosen.kind().preferred()
          && Casts.isImplicit(chosen, type)
          && !Casts.isImplicit(type, chosen)) {
        chosen = type;
      }
    }
    if (chosen == null) {
      return SqlType.TEXT;
    }
    for (SqlType type : types) {
      if (type.kind() != TypeKind.UNKNOWN && !Casts.isImplicit(type, chosen)) {
        return null;
      }
    }
    return Each.all(types, chosen::equals) ? chosen : chosen.withoutModifiers();
  }
}
