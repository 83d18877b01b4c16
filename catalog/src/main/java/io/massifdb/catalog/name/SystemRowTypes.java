package io.massifdb.catalog.name;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.type.RowType;
import java.util.Optional;

/// Finds the row types of the system relations, which no catalog snapshot holds.
public interface SystemRowTypes {
  Optional<RowType> rowType(String schema, String name, PostgresVersion version);
}
