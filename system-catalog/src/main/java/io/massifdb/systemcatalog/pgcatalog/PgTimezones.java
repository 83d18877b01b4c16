package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.expression.datetime.ZoneState;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_timezone_names` and `pg_timezone_abbrevs`, with the offsets that hold now.
public final class PgTimezones extends ListedTable {
  private final boolean regions;

  public PgTimezones(String name, boolean regions) {
    super(name);
    this.regions = regions;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Long micros = database.state().nowMicros();
    if (micros == null) {
      return;
    }
    long now = Math.floorDiv(micros, 1_000_000);
    for (ZoneState zone : regions ? ZoneState.ofRegions(now) : ZoneState.ofAbbreviations(now)) {
      RowSet.Row row =
          rows.add()
              .set("abbrev", zone.abbreviation())
              .set("utc_offset", zone.offset())
              .set("is_dst", zone.summer());
      if (regions) {
        row.set("name", zone.name());
      }
    }
  }
}
