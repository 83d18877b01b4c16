package io.massifdb.sqlengine.settings;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.session.SessionUser;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * In which schemas a session looks up names that come without one: those of {@code search_path}
 * that exist and that the user may use, its temporary tables in front. Computed anew when the
 * catalog, the setting or the user has changed. Confined to the session's thread.
 */
public final class SearchPath {
  private final SessionTransaction transaction;
  private final long databaseId;
  private final SessionSettings settings;
  private final SessionUser user;
  private @Nullable Found found;
  private String temporarySchema = "";

  private record Found(
      CatalogSnapshot catalog, String setting, String user, List<String> named, List<String> all) {
    @SuppressWarnings("ReferenceEquality") // the same snapshot, not an equal one
    boolean isOf(CatalogSnapshot now, String wanted, String by) {
      return catalog == now && setting.equals(wanted) && user.equals(by);
    }
  }

  public SearchPath(
      SessionTransaction transaction, long databaseId, SessionSettings settings, SessionUser user) {
    this.transaction = transaction;
    this.databaseId = databaseId;
    this.settings = settings;
    this.user = user;
  }

  /** The schemas that the setting names: {@code current_schemas(false)}. */
  public List<String> named() {
    return found().named();
  }

  /** Where names are looked up; {@code pg_catalog} is among them only if the setting names it. */
  public List<String> all() {
    return found().all();
  }

  private Found found() {
    CatalogSnapshot catalog = transaction.catalog();
    String setting = settings.get("search_path");
    String current = user.current();
    Found known = found;
    if (known == null || !known.isOf(catalog, setting, current)) {
      List<String> named = existing(setting, catalog);
      known = new Found(catalog, setting, current, named, withTemporary(named, catalog));
      found = known;
    }
    return known;
  }

  private List<String> existing(String setting, CatalogSnapshot catalog) {
    List<String> existing = new ArrayList<>();
    for (String name : parse(setting)) {
      String schema = name.equals("$user") ? user.current() : name;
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
    if (temporarySchema.isEmpty() || catalog.schema(databaseId, temporarySchema).isEmpty()) {
      return named;
    }
    List<String> all = new ArrayList<>(named);
    all.addFirst(temporarySchema);
    return List.copyOf(all);
  }

  /** The name of the schema of this session's temporary tables; empty when it never made one. */
  public String temporarySchema() {
    return temporarySchema;
  }

  public String makeTemporarySchema(LongSupplier newId) {
    if (temporarySchema.isEmpty()) {
      temporarySchema = CatalogNames.temporarySchema(newId.getAsLong());
    }
    return temporarySchema;
  }

  /**
   * The table or view that a name means.
   *
   * @throws SqlException 42P01 when there is none, 42809 when it is something else
   */
  public TableDescriptor table(SqlIdentifier name) {
    Relation relation =
        CatalogNames.relation(name.names, transaction.catalog(), databaseId, all())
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

  /** The names of the setting's text: with commas between, in double quotes where they need it. */
  static List<String> parse(String text) {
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
