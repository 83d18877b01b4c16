package io.massifdb.ddl.type;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Names the NOT NULL constraints of domains, by the same rules as those of tables.
public final class DomainNotNulls {
  private DomainNotNulls() {}

  /// Stores the name that a statement gives the domain's new NOT NULL.
  ///
  /// @param standalone false for a name in CREATE DOMAIN
  static SchemaChange named(
      SchemaChange change, long domainId, @Nullable SqlIdentifier given, boolean standalone) {
    if (given == null) {
      return change;
    }

    TypeDescriptor type = (TypeDescriptor) change.catalog().relation(domainId).orElseThrow();
    NotNullConstraint constraint = new NotNullConstraint(last(given), false, standalone);
    if (Domains.hasCheck(type, constraint.name())) {
      throw Domains.duplicate(type.name(), constraint.name());
    }
    return change.then(SchemaChange.of(change.catalog().with(type.withNotNull(constraint))));
  }

  static boolean isNamed(TypeDescriptor type, String name, DdlContext context) {
    return CatalogTypes.ownNotNull(type, context.catalog()).equals(Optional.of(name));
  }

  /// Refuses a check that would have the name of the NOT NULL.
  static void requireFree(TypeDescriptor type, String name, DdlContext context) {
    if (isNamed(type, name, context)) {
      throw Domains.duplicate(type.name(), name);
    }
  }

  /// Stores a default name, which is derived from the domain's, before the domain is renamed.
  public static TypeDescriptor beforeRename(TypeDescriptor type, DdlContext context) {
    return CatalogTypes.ownNotNull(type, context.catalog())
        .map(name -> type.withNotNull(type.notNull().withName(name)))
        .orElse(type);
  }
}
