package io.massifdb.expression.tree;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.function.Predicate;

/// The conditions that a conversion evaluates: those of its target's domain, and of the domains of
/// its elements and fields. They are no children of the cast, so whoever decides where or when a
/// cast may run must ask for them.
public final class DomainConditions {
  private DomainConditions() {}

  public static boolean any(SqlType target, Predicate<Expression> test) {
    if (target.user() == null) {
      return false;
    }
    DomainType domain = target.domain();
    RowType row = target.row();
    return domain != null
        ? any(domain.base(), test) || Each.any(domain.checks(), it -> test.test(Expression.of(it)))
        : row != null
            ? Each.any(row.types(), it -> any(it, test))
            : target.isArray() && any(target.elementWithDomain(), test);
  }
}
