package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_stat_ssl`: the sessions of all nodes that the role may see. Clients are not asked
/// for certificates.
public final class PgStatSsl extends ListedTable {
  public PgStatSsl() {
    super("pg_stat_ssl");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    for (Activity.SessionStatus session : database.state().activity().sessions(name())) {
      if (!ShownStatements.areVisible(session.activity().user(), rights)) {
        continue;
      }
      RowSet.Row row = rows.add().set("pid", session.activity().processId());
      Activity.Encryption encryption = session.encryption();
      if (encryption != null) {
        row.set("ssl", encryption.version() != null)
            .set("version", encryption.version())
            .set("cipher", encryption.cipher())
            .set("bits", bits(encryption.cipher()));
      }
    }
  }

  private static @Nullable Integer bits(@Nullable String cipher) {
    if (cipher == null) {
      return null;
    }
    if (cipher.contains("AES_256") || cipher.contains("CHACHA20")) {
      return 256;
    }
    return cipher.contains("AES_128") ? (Integer) 128 : null;
  }
}
