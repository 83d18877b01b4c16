package io.massifdb.systemcatalog.database;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.database.RelationView.Attribute;
import io.massifdb.systemcatalog.database.RelationView.Kind;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The system tables as `pg_class` lists them. A method that takes no version knows the tables of
/// all versions.
public final class SystemRelationViews {
  private static final List<RelationView> ALL =
      Each.map(ListedRelations.ALL.list(), SystemRelationViews::view);
  private static final Map<Long, RelationView> BY_OID = new HashMap<>();
  private static final NavigableMap<String, List<RelationView>> BY_NAME = new TreeMap<>();
  private static final Map<PostgresVersion, Map<Long, RelationView>> BY_VERSION =
      new EnumMap<>(PostgresVersion.class);

  static {
    for (PostgresVersion version : PostgresVersion.values()) {
      Map<Long, RelationView> views = new LinkedHashMap<>();
      ListedRelations.ALL.list(version).forEach(it -> views.put((long) it.oid(), view(it)));
      BY_VERSION.put(version, views);
    }
    for (RelationView relation : ALL) {
      BY_OID.put(relation.oid(), relation);
      BY_NAME.computeIfAbsent(relation.name(), _ -> new ArrayList<>()).add(relation);
    }
  }

  private SystemRelationViews() {}

  public static List<RelationView> all() {
    return ALL;
  }

  static Collection<RelationView> all(PostgresVersion version) {
    return requireNonNull(BY_VERSION.get(version)).values();
  }

  public static @Nullable RelationView of(long oid, PostgresVersion version) {
    return requireNonNull(BY_VERSION.get(version)).get(oid);
  }

  public static @Nullable RelationView of(long oid) {
    return BY_OID.get(oid);
  }

  /// The row type of a system relation, or the type of its arrays; null for any other oid.
  public static @Nullable SqlType rowType(long oid) {
    RelationView relation = of(RowType.tableOf((int) oid));
    if (relation == null) {
      return null;
    }
    SqlType row =
        SqlType.row(
            ListedRelations.ALL
                .merged(relation.schema(), relation.name())
                .orElseThrow()
                .namedRowType());
    return oid == relation.oid() ? row : SqlType.declaredArray(row);
  }

  /// @param prefix whether longer names count too
  public static Stream<RelationView> named(String name, boolean prefix) {
    return BY_NAME
        .subMap(name, true, prefix ? name + Character.MAX_VALUE : name, true)
        .values()
        .stream()
        .flatMap(List::stream);
  }

  private static RelationView view(SystemRelation table) {
    List<Attribute> attributes = new ArrayList<>();
    for (SystemColumn column : table.columns()) {
      attributes.add(
          new Attribute(attributes.size() + 1, column.name(), column.type(), !column.nullable()));
    }
    long schemaId =
        DatabaseView.SYSTEM_SCHEMAS.stream()
            .filter(schema -> schema.name().equals(table.schema()))
            .findFirst()
            .orElseThrow(() -> new AssertionError("unknown schema " + table.schema()))
            .oid();
    return new RelationView(
        table.oid(),
        schemaId,
        table.schema(),
        table.name(),
        table.view() ? Kind.VIEW : Kind.TABLE,
        DatabaseView.SYSTEM_OWNER,
        attributes,
        null,
        null);
  }
}
