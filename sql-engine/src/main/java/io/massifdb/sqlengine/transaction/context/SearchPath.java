package io.massifdb.sqlengine.transaction.context;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The schemas in which a session looks up unqualified names: those in `search_path` that exist and
/// that the user may use. The temporary schema comes first unless the setting lists it. Recomputed
/// when the catalog, the setting or the user changes. Confined to the session's thread.
public final class SearchPath {
  private final CatalogView catalogView;
  private final long databaseId;
  private final SessionSettings settings;
  private final SessionUser user;
  private @Nullable Found found;
  private final Set<Long> temporaryOfNode;
  private long temporaryNumber;
  private String temporarySchema = "";

  private record Found(
      CatalogSnapshot catalog, String setting, String user, List<String> named, List<String> all) {
    @SuppressWarnings("ReferenceEquality") // compares the snapshot by identity
    boolean isOf(CatalogSnapshot now, String wanted, String by) {
      return catalog == now && setting.equals(wanted) && user.equals(by);
    }
  }

  /// @param temporaryOfNode the numbers of the temporary schemas that the node's sessions use
  public SearchPath(
      CatalogView catalogView,
      long databaseId,
      SessionSettings settings,
      SessionUser user,
      Set<Long> temporaryOfNode) {
    this.temporaryOfNode = temporaryOfNode;
    this.catalogView = catalogView;
    this.databaseId = databaseId;
    this.settings = settings;
    this.user = user;
  }

  /// The schemas that the setting names: `current_schemas(false)`.
  public List<String> named() {
    return found().named();
  }

  /// Where names are looked up: the path of a [SearchOrder].
  public List<String> all() {
    return found().all();
  }

  private Found found() {
    CatalogSnapshot catalog = catalogView.catalog();
    String setting = settings.get("search_path");
    String current = user.current();
    Found known = found;
    if (known == null || !known.isOf(catalog, setting, current)) {
      List<String> named = existing(parse(setting), catalog);
      known = new Found(catalog, setting, current, named, withTemporary(named, catalog));
      found = known;
    }
    return known;
  }

  private List<String> existing(List<String> names, CatalogSnapshot catalog) {
    List<String> existing = new ArrayList<>();
    for (String name : names) {
      if (CatalogNames.meansTemporary(name) && !hasTemporarySchema(catalog)) {
        continue;
      }
      String schema =
          CatalogNames.meansTemporary(name)
              ? temporarySchema
              : name.equals("$user") ? user.current() : name;
      boolean exists =
          SystemSchemas.isSystem(schema)
              || catalog.schema(databaseId, schema).filter(user.rights()::mayUse).isPresent();
      boolean foreign = CatalogNames.isTemporary(schema) && !schema.equals(temporarySchema);
      if (exists && !foreign && !existing.contains(schema)) {
        existing.add(schema);
      }
    }
    return List.copyOf(existing);
  }

  private List<String> withTemporary(List<String> named, CatalogSnapshot catalog) {
    if (!hasTemporarySchema(catalog)) {
      return named;
    }
    List<String> all = new ArrayList<>(named);
    if (!named.contains(temporarySchema)) {
      all.addFirst(temporarySchema);
    } else if (named.getFirst().equals(temporarySchema)
        && !named.contains(SystemSchemas.PG_CATALOG)) {
      // Only a temporary schema that the setting does not name precedes an implicit pg_catalog.
      all.addFirst(SystemSchemas.PG_CATALOG);
    }
    return List.copyOf(all);
  }

  private boolean hasTemporarySchema(CatalogSnapshot catalog) {
    return !temporarySchema.isEmpty() && catalog.schema(databaseId, temporarySchema).isPresent();
  }

  /// As [#all], under a catalog in which DDL may just have made the temporary schema.
  public List<String> in(CatalogSnapshot catalog) {
    return withTemporary(existing(parse(settings.get("search_path")), catalog), catalog);
  }

  public SearchOrder order() {
    return new SearchOrder(catalogView.catalog(), databaseId, all());
  }

  /// As [#all], followed by `pg_temp` itself if the setting sends new objects there.
  public List<String> forDefinitions() {
    List<String> names = parse(settings.get("search_path"));
    int place = names.indexOf(CatalogNames.TEMPORARY);
    return place >= 0 && existing(names.subList(0, place), catalogView.catalog()).isEmpty()
        ? Stream.concat(all().stream(), Stream.of(CatalogNames.TEMPORARY)).toList()
        : all();
  }

  /// Returns the name of this session's temporary schema; empty if it never created one.
  public String temporarySchema() {
    return temporarySchema;
  }

  public String makeTemporarySchema(LongSupplier newId) {
    if (temporarySchema.isEmpty()) {
      temporaryNumber = newId.getAsLong();
      temporaryOfNode.add(temporaryNumber);
      temporarySchema = CatalogNames.temporarySchema(temporaryNumber);
    }
    return temporarySchema;
  }

  /// Makes a schema whose session is gone this one's, which must have none, so that it ends with
  /// it.
  public void adoptTemporarySchema(String name) {
    temporarySchema = name;
  }

  /// Called when the session ends. If its temporary schema is still there, it is abandoned.
  public void releaseTemporarySchema() {
    temporaryOfNode.remove(temporaryNumber);
  }

  /// Moves the transaction to the newest catalog if only that has a relation of this name.
  public void moveToFind(SqlIdentifier name) {
    Predicate<CatalogSnapshot> lacksIt =
        catalog -> CatalogNames.relation(name.names, catalog, databaseId, in(catalog)).isEmpty();
    if (lacksIt.test(catalogView.catalog())) {
      var _ = catalogView.moveToFind(lacksIt);
    }
  }

  /// The table or view that a name means.
  ///
  /// @throws SqlException 42P01 when there is none, 42809 when it is something else
  public TableDescriptor table(SqlIdentifier name) {
    moveToFind(name);
    order().requireUsage(name.names, user.rights());
    Relation relation =
        order()
            .relation(name.names)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_TABLE,
                    "relation \"" + String.join(".", name.names) + "\" does not exist"));
    if (relation instanceof TableDescriptor table) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE, "\"" + relation.name() + "\" is not a table");
  }

  /// Parses the setting's text: names separated by commas, in double quotes where needed.
  public static List<String> parse(String text) {
    List<String> names = new ArrayList<>();
    StringBuilder name = new StringBuilder();
    boolean quoted = false;
    boolean wasQuoted = false;
    for (int i = 0; i <= text.length(); i++) {
      char c = i < text.length() ? text.charAt(i) : ',';
      if (c == '"' && i < text.length()) {
        if (quoted && i + 1 < text.length() && text.charAt(i + 1) == '"') {
          name.append('"');
          i++;
        } else {
          quoted = !quoted;
          wasQuoted = true;
        }
      } else if (c == ',' && (!quoted || i == text.length())) {
        String found =
            wasQuoted ? name.toString() : name.toString().strip().toLowerCase(Locale.ROOT);
        if (!found.isEmpty()) {
          names.add(found);
        }
        name.setLength(0);
        wasQuoted = false;
      } else if (quoted || !Character.isWhitespace(c)) {
        name.append(c);
      }
    }
    return names;
  }
}
