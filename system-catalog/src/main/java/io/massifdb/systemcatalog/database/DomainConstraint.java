package io.massifdb.systemcatalog.database;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.type.DomainType;
import java.util.ArrayList;
import java.util.List;

/// A CHECK of a domain: a row of `pg_constraint` that belongs to no table.
public record DomainConstraint(long oid, TypeDescriptor type, DomainType.Check check) {
  public Definition condition() {
    int place = requireNonNull(type.type().domain()).checks().indexOf(check);
    return new Definition(type, Definition.Kind.DOMAIN_CHECK, place, check.sql());
  }

  public boolean isValidated() {
    return type.declaration().isValidated(check.name());
  }

  /// Returns the checks of the domains among `owners`.
  public static List<DomainConstraint> of(List<? extends Relation> owners, DatabaseView database) {
    List<DomainConstraint> constraints = new ArrayList<>();
    for (Relation owner : owners) {
      if (owner instanceof TypeDescriptor type && type.isDomain()) {
        DomainType domain = requireNonNull(type.type().domain());
        for (DomainType.Check check : CatalogTypes.ownChecks(type, database.catalog())) {
          long oid = SyntheticOids.of(type.id(), domain.checks().indexOf(check));
          constraints.add(new DomainConstraint(oid, type, check));
        }
      }
    }
    return constraints;
  }
}
