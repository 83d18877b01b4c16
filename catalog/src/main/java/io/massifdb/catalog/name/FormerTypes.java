package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// Finds the type in today's catalog that holds the values of a type from an earlier catalog.
public record FormerTypes(CatalogSnapshot catalog, long databaseId) {
  /// Returns null if no type takes those values as they are stored. A domain that has changed gives
  /// its base type, so that an assignment checks today's constraints.
  public @Nullable SqlType today(SqlType former) {
    // The values are read without their keys, so this node's ICU may compare them.
    if (Recollation.isStale(former)) {
      return today(Recollation.REFRESH.of(former));
    }
    DomainType domain = former.domain();
    if (domain != null) {
      SqlType base = today(domain.base());
      SqlType now = sameObject(former);
      return now != null && isSame(domain, base, now.domain()) ? now : base;
    }
    if (former.isArray()) {
      SqlType element = former.elementWithDomain();
      SqlType now = today(element);
      return now == null ? null : now.equals(element) ? former : SqlType.declaredArray(now);
    }
    if (former.user() == null) {
      return builtIn(former);
    }
    SqlType now = sameObject(former);
    RowType row = former.row();
    // An enum only gains labels or renames them, and its values keep their places.
    return now == null || row == null || hasSameFields(row, now.row()) ? now : null;
  }

  /// A table that is created from the values must not depend on a dropped extension or collation.
  private @Nullable SqlType builtIn(SqlType former) {
    Extension extension = Extension.of(former);
    if (extension != null && new CatalogExtensions(catalog, databaseId).schema(extension) == null) {
      return null;
    }
    Collation collation = former.statedCollation();
    boolean remains =
        collation == null
            || collation.isByCodePoints()
            || BuiltInCollations.find(collation.name()) != null
            || new CatalogCollations(catalog, databaseId).defined(collation.name()).isPresent();
    return remains ? former : former.withCollation(null);
  }

  private @Nullable SqlType sameObject(SqlType former) {
    SqlType now = CatalogTypes.byOid(former.catalogOid(), catalog, databaseId);
    Collation collation = former.statedCollation();
    return now == null || collation == null ? now : now.withCollation(collation);
  }

  private static boolean isSame(
      DomainType former, @Nullable SqlType base, @Nullable DomainType now) {
    return now != null
        && now.base().equals(base)
        && now.notNull() == former.notNull()
        && now.checksBeyond(former).isEmpty();
  }

  private boolean hasSameFields(RowType former, @Nullable RowType now) {
    if (now == null || now.fields().size() != former.fields().size()) {
      return false;
    }
    for (int i = 0; i < now.fields().size(); i++) {
      RowType.Field field = former.fields().get(i);
      RowType.Field present = now.fields().get(i);
      if (!present.name().equals(field.name()) || !present.type().equals(today(field.type()))) {
        return false;
      }
    }
    return true;
  }
}
