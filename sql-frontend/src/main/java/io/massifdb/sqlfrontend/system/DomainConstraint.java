package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.DomainType;
import java.util.ArrayList;
import java.util.List;

/// A CHECK of a domain: a row of `pg_constraint` that belongs to no table.
public record DomainConstraint(long oid, TypeDescriptor type, DomainType.Check check) {
  public static List<DomainConstraint> of(DatabaseView database) {
    List<DomainConstraint> constraints = new ArrayList<>();
    for (TypeDescriptor type : database.types()) {
      DomainType domain = type.type().domain();
      if (domain != null) {
        int number = 0;
        for (DomainType.Check check : domain.checks()) {
          long oid = SyntheticOids.of(type.id(), number++);
          constraints.add(new DomainConstraint(oid, type, check));
        }
      }
    }
    return constraints;
  }
}
