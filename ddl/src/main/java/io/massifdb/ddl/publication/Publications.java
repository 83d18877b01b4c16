package io.massifdb.ddl.publication;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.PublicationChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Computes the catalog after a statement about a publication. `Authorizer` has checked the
/// privileges.
public final class Publications {
  private Publications() {}

  public static SchemaChange define(PublicationChange change, DdlContext context) {
    return switch (change) {
      case PublicationChange.Create it -> SchemaChange.of(create(it, context));
      case PublicationChange.AddMembers it ->
          SchemaChange.of(members(it.name(), context).add(it.members()));
      case PublicationChange.SetMembers it ->
          SchemaChange.of(members(it.name(), context).set(it.members()));
      case PublicationChange.DropMembers it ->
          SchemaChange.of(members(it.name(), context).drop(it.members()));
      case PublicationChange.SetOptions it ->
          stored(withOptions(existing(it.name(), context), it.options(), context), context);
      case PublicationChange.SetOwner it ->
          stored(
              existing(it.name(), context).withOwner(Owner.named(context.roleName(it.owner()))),
              context);
      case PublicationChange.Rename it -> {
        Publication publication = existing(it.name(), context);
        requireFree(it.newName(), context);
        yield stored(publication.withName(it.newName()), context);
      }
      case PublicationChange.Drop it -> drop(it, context);
    };
  }

  /// Drops one owner's publications in a database.
  public static CatalogSnapshot withoutOwned(
      RoleDescriptor owner, long databaseId, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Publication publication : PublishedTable.publications(databaseId, catalog)) {
      if (publication.owner().is(owner)) {
        result = without(publication, databaseId, result);
      }
    }
    return result;
  }

  private static CatalogSnapshot create(PublicationChange.Create create, DdlContext context) {
    requireFree(create.name(), context);
    Publication publication =
        withOptions(
            new Publication(
                context.newId().getAsLong(),
                create.name(),
                Owner.named(context.user()),
                create.allTables(),
                EnumSet.allOf(Publication.Action.class),
                List.of()),
            create.options(),
            context);
    return new PublicationMembers(publication, context).add(create.members());
  }

  private static SchemaChange drop(PublicationChange.Drop drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (String name : new LinkedHashSet<>(drop.names())) {
      CatalogSnapshot catalog = change.catalog();
      if (drop.ifExists() && PublishedTable.find(name, context.databaseId(), catalog).isEmpty()) {
        String notice = "publication \"" + name + "\" does not exist, skipping";
        change = change.with(new SchemaChange.Notice("00000", notice));
      } else {
        Publication publication = existing(name, context);
        change = change.then(SchemaChange.of(without(publication, context.databaseId(), catalog)));
      }
    }
    return change;
  }

  private static PublicationMembers members(String name, DdlContext context) {
    Publication publication = existing(name, context);
    if (publication.allTables()) {
      throw new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "publication \"" + name + "\" is defined as FOR ALL TABLES")
          .withDetail("Tables cannot be added to or dropped from FOR ALL TABLES publications.");
    }
    return new PublicationMembers(publication, context);
  }

  private static Publication withOptions(
      Publication publication, Map<String, String> options, DdlContext context) {
    Publication result = publication;
    for (Map.Entry<String, String> option : options.entrySet()) {
      result =
          switch (option.getKey()) {
            case "publish" -> result.withActions(actions(option.getValue()));
            case "publish_via_partition_root" ->
                result.withViaRoot(isTrue(option.getKey(), option.getValue()));
            case "publish_generated_columns" ->
                result.withGeneratedColumns(isStored(option.getValue(), context));
            default ->
                throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "unrecognized publication parameter: \"" + option.getKey() + "\"");
          };
    }
    return result;
  }

  private static boolean isStored(String value, DdlContext context) {
    if (value.equalsIgnoreCase("none")) {
      return false;
    }
    if (!value.equalsIgnoreCase("stored")) {
      throw new SqlException(
              SqlState.SYNTAX_ERROR,
              "invalid value for publication parameter \"publish_generated_columns\": \""
                  + value
                  + "\"")
          .withDetail("Valid values are \"none\" and \"stored\".");
    }
    requireGeneratedCopied(
        SqlState.FEATURE_NOT_SUPPORTED,
        "publish_generated_columns is not supported at PostgreSQL version 15",
        context);
    return true;
  }

  /// A subscriber leaves generated columns out of its first copy if the publisher reports a version
  /// before 18. The rows that it copied would then lack the values that later rows have.
  static void requireGeneratedCopied(SqlState state, String refusal, DdlContext context) {
    if (!context.catalog().postgresVersion().publishesGeneratedColumns()) {
      throw new SqlException(state, refusal)
          .withHint(
              "Generated columns can be published after " + PostgresVersion.V18.statement() + ".");
    }
  }

  /// Refuses a catalog whose new version would hide published generated columns from subscribers.
  public static void requireGeneratedCopied(CatalogSnapshot catalog) {
    if (catalog.postgresVersion().publishesGeneratedColumns()) {
      return;
    }
    for (DatabaseDescriptor database : catalog.databases()) {
      for (Publication publication : database.publications()) {
        if (publication.generatedColumns()
            || Each.any(
                PublishedTable.in(publication, database.id(), catalog),
                it -> Each.any(it.columns(), ColumnDescriptor::isGenerated))) {
          throw new SqlException(
                  SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                  "publication %s of database %s sends generated columns, which PostgreSQL %s cannot"
                      .formatted(publication.name(), database.name(), catalog.postgresVersion()))
              .withHint("Take them out of the publication first.");
        }
      }
    }
  }

  private static boolean isTrue(String name, String value) {
    if (!Set.of("true", "false", "on", "off", "1", "0").contains(value.toLowerCase(Locale.ROOT))) {
      throw new SqlException(SqlState.SYNTAX_ERROR, name + " requires a Boolean value");
    }
    return Set.of("true", "on", "1").contains(value.toLowerCase(Locale.ROOT));
  }

  private static Set<Publication.Action> actions(String list) {
    Set<Publication.Action> actions = EnumSet.noneOf(Publication.Action.class);
    for (String word : list.isBlank() ? new String[0] : list.split(",", -1)) {
      try {
        actions.add(Publication.Action.valueOf(word.strip().toUpperCase(Locale.ROOT)));
      } catch (IllegalArgumentException _) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "unrecognized value for publication option \"publish\": \"" + word.strip() + "\"");
      }
    }
    return actions;
  }

  private static Publication existing(String name, DdlContext context) {
    return PublishedTable.find(name, context.databaseId(), context.catalog())
        .orElseThrow(() -> PublishedTable.undefined(name));
  }

  private static void requireFree(String name, DdlContext context) {
    if (PublishedTable.find(name, context.databaseId(), context.catalog()).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT, "publication \"" + name + "\" already exists");
    }
  }

  private static SchemaChange stored(Publication publication, DdlContext context) {
    return SchemaChange.of(with(publication, context.databaseId(), context.catalog()));
  }

  static CatalogSnapshot with(Publication publication, long databaseId, CatalogSnapshot catalog) {
    requireFiltersApply(publication, databaseId, catalog);
    DatabaseDescriptor database = catalog.database(databaseId).orElseThrow();
    if (database.publications().contains(publication)) {
      return catalog;
    }
    List<Publication> all = others(publication, database);
    all.add(publication);
    all.sort(Comparator.comparingLong(Publication::id));
    return catalog.with(database.withPublications(all));
  }

  /// Refuses filters and column lists on a partitioned table whose rows are published under their
  /// partitions, which use their own.
  private static void requireFiltersApply(
      Publication publication, long databaseId, CatalogSnapshot catalog) {
    for (TableDescriptor table : catalog.tables(databaseId)) {
      if (table.isPartitioned()
          && !publication.viaRoot()
          && table
              .properties()
              .replication()
              .membership(publication.id())
              .filter(it -> it.filterSql() != null || !it.columnIds().isEmpty())
              .isPresent()) {
        throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "cannot use a WHERE clause or a column list for relation \"%s\" in publication \"%s\""
                    .formatted(table.name(), publication.name()))
            .withDetail(
                "They cannot be used for a partitioned table when publish_via_partition_root is"
                    + " false.");
      }
    }
  }

  private static CatalogSnapshot without(
      Publication publication, long databaseId, CatalogSnapshot catalog) {
    DatabaseDescriptor database = catalog.database(databaseId).orElseThrow();
    CatalogSnapshot result = catalog.with(database.withPublications(others(publication, database)));
    for (TableDescriptor table : catalog.tables(databaseId)) {
      result = with(table, table.properties().replication().without(publication.id()), result);
    }
    return result;
  }

  private static List<Publication> others(Publication publication, DatabaseDescriptor database) {
    List<Publication> others = new ArrayList<>(database.publications());
    others.removeIf(it -> it.id() == publication.id());
    return others;
  }

  static CatalogSnapshot with(
      TableDescriptor table, TableReplication replication, CatalogSnapshot catalog) {
    return replication.equals(table.properties().replication())
        ? catalog
        : catalog.with(
            table
                .withProperties(table.properties().withReplication(replication))
                .withVersion(table.version() + 1));
  }
}
