package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.LanguagePrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_language`: the same languages in every database, with the privileges of this one.
public final class PgLanguage extends ListedTable {
  /// Its row is in `pg_language.txt`.
  static final long PLPGSQL = 13563;

  private static final FixedTable LANGUAGES = new FixedTable("pg_language");

  public PgLanguage() {
    super("pg_language");
  }

  /// Returns the names of the languages by their oids.
  static Map<Long, String> names() {
    Map<Long, String> names = new TreeMap<>();
    for (List<@Nullable Object> row : LANGUAGES.content()) {
      names.put(
          (Long) Objects.requireNonNull(row.getFirst()),
          String.valueOf(row.get(LANGUAGES.ordinal("lanname"))));
    }
    return names;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    LanguagePrivileges privileges =
        database
            .catalog()
            .database(database.id())
            .map(DatabaseDescriptor::languages)
            .orElse(LanguagePrivileges.INITIAL);
    for (List<@Nullable Object> language : LANGUAGES.content()) {
      List<@Nullable Object> row = new ArrayList<>(language);
      List<Privilege> held = privileges.of(String.valueOf(row.get(LANGUAGES.ordinal("lanname"))));
      row.set(
          LANGUAGES.ordinal("lanacl"),
          AclItems.of("l", LanguagePrivileges.owner(), held, Privilege.USAGE_FOR_ALL, database));
      rows.addAll(List.<List<@Nullable Object>>of(row));
    }
  }
}
