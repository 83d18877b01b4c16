package io.massifdb.sqlfrontend.tree;

import org.apache.calcite.sql.SqlIdentifier;

/// CURRENT_USER, CURRENT_ROLE or SESSION_USER in place of a role's name. In quotes they are names.
public final class RoleKeyword extends SqlIdentifier {
  public RoleKeyword(SqlIdentifier word) {
    super(word.names, word.getParserPosition());
  }

  public boolean isSessionUser() {
    return getSimple().equals("session_user");
  }
}
