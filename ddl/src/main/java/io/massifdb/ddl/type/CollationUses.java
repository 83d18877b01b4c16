package io.massifdb.ddl.type;

import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.regex.Pattern;

/** Where a collation is used: types hold a copy of it, and definitions its name. */
public final class CollationUses {
  private CollationUses() {}

  public static boolean uses(Relation relation, Collation collation) {
    Pattern clause = clause(collation);
    return Each.any(Definition.of(relation), it -> clause.matcher(it.text()).find())
        || (relation instanceof TypeDescriptor type && uses(type.type(), collation))
        || (relation instanceof TableDescriptor table
            && Each.any(table.publicColumns(), it -> uses(it.type(), collation)));
  }

  private static Pattern clause(Collation collation) {
    return Pattern.compile(
        Pattern.quote(" COLLATE " + Quoting.identifier(collation.name())) + "(?![\\w\"])");
  }

  private static boolean uses(SqlType type, Collation collation) {
    RowType row = type.row();
    return collation.equals(type.collation())
        || (type.isArray() && uses(type.elementWithDomain(), collation))
        || (type.user() instanceof RangeDefinition range && uses(range.subtype(), collation))
        || (row != null && Each.any(row.types(), it -> uses(it, collation)));
  }
}
