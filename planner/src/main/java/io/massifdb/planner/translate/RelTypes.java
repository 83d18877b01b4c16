package io.massifdb.planner.translate;

import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.validate.TypeFactory;
import org.apache.calcite.rel.type.RelDataType;

/// From Calcite's types to ours.
public final class RelTypes {
  private RelTypes() {}

  public static SqlType toSqlType(RelDataType type) {
    return TypeFactory.sqlType(type);
  }
}
