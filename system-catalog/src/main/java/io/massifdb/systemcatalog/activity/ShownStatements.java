package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.state.Activity;
import org.jspecify.annotations.Nullable;

/// A role sees the statements of the roles whose privileges it has, and with `pg_read_all_stats`
/// all, as in PostgreSQL.
public final class ShownStatements {
  public static final String HIDDEN = "<insufficient privilege>";

  private ShownStatements() {}

  public static boolean areVisible(String user, Rights rights) {
    return rights.has(PredefinedRole.READ_ALL_STATS)
        || rights.catalog().role(user).filter(role -> rights.has(role.id())).isPresent();
  }

  static @Nullable String of(Activity.@Nullable Party party, Rights rights) {
    if (party == null) {
      return null;
    }
    return areVisible(party.user(), rights) ? party.statement() : HIDDEN;
  }
}
