package io.massifdb.sqlfrontend.tree;

import org.apache.calcite.sql.SqlIdentifier;

/// A table name after ONLY, which excludes its partitions and the tables that inherit from it.
public final class Only extends SqlIdentifier {
  private Only(SqlIdentifier name) {
    super(name.names, name.getParserPosition());
  }

  public static SqlIdentifier when(boolean only, SqlIdentifier name) {
    return only ? new Only(name) : name;
  }
}
