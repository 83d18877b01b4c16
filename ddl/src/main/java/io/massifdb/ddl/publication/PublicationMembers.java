package io.massifdb.ddl.publication;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.sqlfrontend.tree.PublicationChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlIdentifier;

/// Changes the tables and schemas of one publication. Each instance serves one statement.
final class PublicationMembers {
  private final DdlContext context;
  private Publication publication;
  private CatalogSnapshot catalog;

  PublicationMembers(Publication publication, DdlContext context) {
    this.publication = publication;
    this.context = context;
    this.catalog = context.catalog();
  }

  CatalogSnapshot add(PublicationChange.Members members) {
    Map<Long, PublicationChange.Table> named = new LinkedHashMap<>();
    for (PublicationChange.Table item : members.tables()) {
      for (TableDescriptor table : withHeirs(publishable(item.name()), item)) {
        PublicationChange.Table earlier = named.putIfAbsent(table.id(), item);
        if (earlier == null) {
          addTable(table, item);
        } else if (isRestricted(earlier) || isRestricted(item)) {
          throw new SqlException(
              SqlState.DUPLICATE_OBJECT,
              "conflicting or redundant WHERE clauses or column lists for table \"%s\""
                  .formatted(table.name()));
        }
      }
    }
    members.schemas().stream().map(this::schema).distinct().forEach(this::addSchema);
    requireNoColumnListBesideSchemas();
    return Publications.with(publication, context.databaseId(), catalog);
  }

  CatalogSnapshot set(PublicationChange.Members members) {
    catalog.tables(context.databaseId()).forEach(this::remove);
    publication = publication.withSchemas(List.of());
    return add(members);
  }

  CatalogSnapshot drop(PublicationChange.Members members) {
    for (PublicationChange.Table item : members.tables()) {
      if (isRestricted(item)) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "cannot use a WHERE clause or a column list when removing a table from a publication");
      }
      for (TableDescriptor table : withHeirs(context.with(catalog).table(item.name()), item)) {
        if (membership(table).isEmpty()) {
          throw new SqlException(
              SqlState.UNDEFINED_OBJECT,
              "relation \"" + table.name() + "\" is not part of the publication");
        }
        remove(table);
      }
    }
    for (String name : members.schemas()) {
      SchemaDescriptor schema = schema(name);
      if (!publication.listsSchema(schema.id())) {
        throw new SqlException(
            SqlState.UNDEFINED_OBJECT,
            "tables from schema \"" + schema.name() + "\" are not part of the publication");
      }
      publication =
          publication.withSchemas(
              publication.schemas().stream().filter(it -> it.schemaId() != schema.id()).toList());
    }
    return Publications.with(publication, context.databaseId(), catalog);
  }

  /// A name without ONLY also stands for the tables that inherit from the table now.
  private List<TableDescriptor> withHeirs(TableDescriptor table, PublicationChange.Table item) {
    List<TableDescriptor> tables =
        item.name() instanceof Only ? List.of(table) : InheritanceTree.subtree(catalog, table);
    tables.stream().skip(1).forEach(context::requireOwner);
    return tables;
  }

  private static boolean isRestricted(PublicationChange.Table item) {
    return item.filter() != null || !item.columns().isEmpty();
  }

  private Optional<TableReplication.Membership> membership(TableDescriptor table) {
    return table.properties().replication().membership(publication.id());
  }

  private void remove(TableDescriptor table) {
    catalog =
        Publications.with(
            table, table.properties().replication().without(publication.id()), catalog);
  }

  private TableDescriptor publishable(SqlIdentifier name) {
    Relation relation = context.with(catalog).existing(name);
    if (relation instanceof TableDescriptor table && PublishedTable.isPublishable(table, catalog)) {
      return table;
    }
    throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "cannot add relation \"" + relation.name() + "\" to publication")
        .withDetail("Only tables that are not temporary can be published.");
  }

  private void addTable(TableDescriptor table, PublicationChange.Table item) {
    if (membership(table).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "relation \"%s\" is already member of publication \"%s\""
              .formatted(table.name(), publication.name()));
    }
    if (table.declarations().unlogged()) {
      throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "cannot add relation \"" + table.name() + "\" to publication")
          .withDetail("This operation is not supported for unlogged tables.");
    }
    Statement.Expression filter = item.filter();
    var added =
        new TableReplication.Membership(
            context.newId().getAsLong(),
            publication.id(),
            columnIds(table, item.columns()),
            filter == null ? null : storedFilter(table, filter));
    catalog = Publications.with(table, table.properties().replication().with(added), catalog);
  }

  private List<Integer> columnIds(TableDescriptor table, List<SqlIdentifier> names) {
    Set<Integer> ids = new TreeSet<>();
    for (SqlIdentifier name : names) {
      ColumnDescriptor column = DdlContext.column(table, name);
      String refused = "generated column \"" + column.name() + "\" in publication column list";
      if (column.isComputedOnRead()) {
        throw new SqlException(SqlState.INVALID_COLUMN_REFERENCE, "cannot use virtual " + refused);
      }
      if (column.isGenerated()) {
        Publications.requireGeneratedCopied(
            SqlState.INVALID_COLUMN_REFERENCE, "cannot use " + refused, context);
      }
      if (!ids.add(column.id())) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            "duplicate column \"" + column.name() + "\" in publication column list");
      }
    }
    return List.copyOf(ids);
  }

  private String storedFilter(TableDescriptor table, Statement.Expression filter) {
    String stored = context.deparser().stored(PublishedTable.filter(table, filter.sql()));
    for (StoredText.Reference reference : StoredText.references(stored)) {
      if (reference.objectId() != 0 || table.column(reference.columnId()).type().user() != null) {
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED, "invalid publication WHERE expression")
            .withDetail("User-defined types and other objects are not allowed.");
      }
    }
    return stored;
  }

  private SchemaDescriptor schema(String given) {
    String name =
        !given.isEmpty()
            ? given
            : context
                .currentSchema()
                .orElseThrow(() ->
                    new SqlException(
                        SqlState.INVALID_SCHEMA_NAME,
                        "no schema has been selected for CURRENT_SCHEMA"));
    if (SystemSchemas.isSystem(name) || CatalogNames.isTemporary(name)) {
      throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE, "cannot add schema \"" + name + "\" to publication")
          .withDetail("System and temporary schemas cannot be published.");
    }
    return context.schemaNamed(name);
  }

  private void addSchema(SchemaDescriptor schema) {
    if (publication.listsSchema(schema.id())) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "schema \"%s\" is already member of publication \"%s\""
              .formatted(schema.name(), publication.name()));
    }
    List<Publication.InSchema> schemas = new ArrayList<>(publication.schemas());
    schemas.add(new Publication.InSchema(context.newId().getAsLong(), schema.id()));
    publication = publication.withSchemas(schemas);
  }

  /// A published schema would expose the columns that a column list withholds.
  private void requireNoColumnListBesideSchemas() {
    if (publication.schemas().stream().noneMatch(it -> catalog.schema(it.schemaId()).isPresent())) {
      return;
    }
    for (TableDescriptor table : catalog.tables(context.databaseId())) {
      if (membership(table).filter(it -> !it.columnIds().isEmpty()).isPresent()) {
        throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "cannot use column list for relation \"%s\" in publication \"%s\""
                    .formatted(table.name(), publication.name()))
            .withDetail(
                "Column lists cannot be specified in publications containing FOR TABLES IN SCHEMA"
                    + " elements.");
      }
    }
  }
}
