package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// The objects that BACKUP or RESTORE names.
///
/// @param names empty for the cluster; that of a table may end in a star
public record BackupTargets(Kind kind, List<SqlIdentifier> names) {
  public enum Kind {
    CLUSTER,
    DATABASES,
    TABLES
  }
}
