package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A system table whose rows follow from the catalog. They are built once for a catalog snapshot
/// and shared by all sessions, and a read by one of the [#keys] builds only the rows about the
/// objects that the key leads to.
///
/// [#fill] therefore adds the rows of just those objects that its [RowSet] wants, and gets a
/// database without a session. A value that depends on the role, the search path, statistics or the
/// time is set with [RowSet.Row#setOnRead], and a row that not every role sees gets a test.
public abstract class CatalogTable extends ListedTable {
  /// The number of objects that row estimates add for the system's own relations.
  private static final int SYSTEM_OBJECTS = 100;

  private final double rowsPerObject;
  private final List<SystemKey> keys;
  private final Map<PostgresVersion, IndexedRows> builtIn = new ConcurrentHashMap<>();

  /// @param object as for [RowSet]
  private record Part(CatalogTable table, long object) {}

  /// The rows built for one database of one snapshot, which keeps them for all sessions. Threads
  /// that race may each build a part, and none waits for another.
  ///
  /// @param database without a session, so that nothing of one session gets into the rows
  private record Cache(DatabaseView database, Map<Part, IndexedRows> rows) {
    static Cache of(SystemContext context) {
      long id = context.databaseId();
      return context
          .catalog()
          .derived(
              Cache.class,
              id,
              plain -> new Cache(new DatabaseView(plain, id), new ConcurrentHashMap<>()));
    }
  }

  /// @param rowsPerObject how many rows a typical schema has for each of its tables, views,
  ///   sequences, types and routines
  public CatalogTable(String schema, String name, double rowsPerObject, SystemKey... keys) {
    super(schema, name);
    this.rowsPerObject = rowsPerObject;
    this.keys = List.of(keys);
  }

  /// A table of `pg_catalog`.
  public CatalogTable(String name, double rowsPerObject, SystemKey... keys) {
    this(SystemSchemas.PG_CATALOG, name, rowsPerObject, keys);
  }

  /// Adds the rows that are the same in every database. They are built once in a process.
  protected void fillBuiltIn(RowSet rows) {}

  /// As [#fillBuiltIn(RowSet)], for a table whose built-in rows depend on the version.
  protected void fillBuiltIn(RowSet rows, PostgresVersion version) {
    fillBuiltIn(rows);
  }

  /// Filters and adapts the built-in rows for one database. Must not change key columns.
  protected List<List<@Nullable Object>> inDatabase(
      List<List<@Nullable Object>> builtInRows, DatabaseView database) {
    return builtInRows;
  }

  @Override
  public final List<SystemKey> keys() {
    return keys;
  }

  @Override
  public final double expectedRows(int objects) {
    return Math.max(
        1,
        builtIn(PostgresVersion.DEFAULT).all().size() + rowsPerObject * (objects + SYSTEM_OBJECTS));
  }

  @Override
  public final double expectedRows(int objects, SystemKey key) {
    if (key.lookup() == ObjectLookup.IN_SCHEMA) {
      return Math.max(1, expectedRows(objects) / 2);
    }
    // About half of the objects are tables, which have most of the rows.
    return key.unique() ? 1 : Math.max(1, 2 * rowsPerObject);
  }

  @Override
  public final List<List<@Nullable Object>> rows(SystemContext context, List<Integer> ordinals) {
    Cache cache = Cache.of(context);
    return withUnshared(forSession(whole(cache).all(), context, ordinals), context, null);
  }

  @Override
  public final List<List<@Nullable Object>> rows(
      SystemContext context, List<Integer> ordinals, SystemKey key, KeyValues values) {
    Cache cache = Cache.of(context);
    int column = ordinal(key.column());
    // The hash indexes of a whole table do not find prefixes.
    boolean hashed =
        values instanceof KeyValues.OneOf
            && cache.rows().containsKey(new Part(this, RowSet.EVERYTHING));
    SortedSet<Long> objects = hashed ? null : key.lookup().objects(values, cache.database());
    List<List<@Nullable Object>> found = new ArrayList<>();
    if (objects == null) {
      whole(cache).addMatches(column, values, found);
    } else {
      builtIn(cache.database().postgresVersion()).addMatches(column, values, found);
      found = new ArrayList<>(inDatabase(found, cache.database()));
      for (long object : objects) {
        part(object, cache).addMatches(column, values, found);
      }
    }
    return withUnshared(forSession(found, context, ordinals), context, values);
  }

  /// Adds the rows about objects that lie outside the catalog, which are built for each read.
  ///
  /// @param values of the key by which the table is read; null if it is read whole
  protected List<List<@Nullable Object>> withUnshared(
      List<List<@Nullable Object>> rows, SystemContext context, @Nullable KeyValues values) {
    return rows;
  }

  private IndexedRows builtIn(PostgresVersion version) {
    IndexedRows known = builtIn.get(version);
    if (known == null) {
      RowSet rows = rowSet(allOrdinals(), RowSet.EVERYTHING);
      fillBuiltIn(rows, version);
      known = IndexedRows.of(rows.rows());
      builtIn.put(version, known);
    }
    return known;
  }

  private IndexedRows whole(Cache cache) {
    return part(RowSet.EVERYTHING, cache);
  }

  private IndexedRows part(long object, Cache cache) {
    Part part = new Part(this, object);
    IndexedRows known = cache.rows().get(part);
    if (known == null) {
      RowSet rows = rowSet(allOrdinals(), object);
      if (object == RowSet.EVERYTHING) {
        rows.addAll(
            inDatabase(builtIn(cache.database().postgresVersion()).all(), cache.database()));
      }
      fill(rows, cache.database());
      known = IndexedRows.of(rows.rows());
      cache.rows().put(part, known);
    }
    return known;
  }

  /// Leaves out the rows that the session may not see, and computes the values that were left for
  /// the read in copies of the others.
  private static List<List<@Nullable Object>> forSession(
      List<List<@Nullable Object>> shared, SystemContext context, List<Integer> ordinals) {
    DatabaseView database = new DatabaseView(context);
    List<List<@Nullable Object>> rows = new ArrayList<>(shared.size());
    for (List<@Nullable Object> row : shared) {
      if (!GuardedRow.isShown(row, database)) {
        continue;
      }
      List<@Nullable Object> copy = null;
      for (int ordinal : ordinals) {
        if (row.get(ordinal) instanceof RowSet.OnRead(var value)) {
          copy = copy == null ? new ArrayList<>(row) : copy;
          copy.set(ordinal, RowSet.datum(value.apply(database)));
        }
      }
      rows.add(copy == null ? row : copy);
    }
    return rows;
  }
}
