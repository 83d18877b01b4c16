package io.massifdb.ddl.event;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.RowType;
import io.massifdb.systemcatalog.database.Address;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.pgcatalog.PgStatisticExt;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// An object as PostgreSQL counts them: a descriptor, or one of the parts that it holds.
///
/// @param type as `pg_identify_object` calls it
/// @param name of the object; for a default, of its column
/// @param definition differs between two catalogs if the object has changed
record CatalogObject(
    Descriptor holder, String type, String name, Address address, Object definition) {
  /// Whether it is the descriptor itself.
  boolean isWhole() {
    return definition instanceof Descriptor;
  }

  /// Lists what a descriptor of the view's catalog stands for, beginning with the object itself.
  static List<CatalogObject> of(Descriptor holder, DatabaseView view) {
    Listing all = new Listing(holder, view, new ArrayList<>());
    switch (holder) {
      case Relation it when it.databaseId() != view.id() -> {}
      case TableDescriptor it -> all.table(it);
      case TypeDescriptor it -> all.type(it);
      case SequenceDescriptor it -> all.add("sequence", it.name(), "pg_class", it.id(), it);
      case RoutineDescriptor it ->
          all.add(
              it.kind().name().toLowerCase(Locale.ROOT),
              it.name(),
              it.isOperator() ? "pg_operator" : "pg_proc",
              it.id(),
              it);
      case SchemaDescriptor it when it.databaseId() == view.id() -> all.schema(it);
      case DatabaseDescriptor it when it.id() == view.id() -> all.database(it);
      case SchemaDescriptor _, DatabaseDescriptor _, RoleDescriptor _, ClusterDescriptor _ -> {}
    }
    return all.found();
  }

  private record Listing(Descriptor holder, DatabaseView view, List<CatalogObject> found) {
    void add(String type, String name, String catalog, long oid, Object definition) {
      found.add(new CatalogObject(holder, type, name, new Address(oid(catalog), oid), definition));
    }

    void column(String type, String name, int number, Object definition) {
      Address address = new Address(oid("pg_class"), holder.id(), number);
      found.add(new CatalogObject(holder, type + " column", name, address, definition));
    }

    private static long oid(String catalog) {
      return ListedRelations.ALL.merged(SystemSchemas.PG_CATALOG, catalog).orElseThrow().oid();
    }

    void table(TableDescriptor table) {
      long id = table.id();
      add(table.kindName(), table.name(), "pg_class", id, table);
      add("type", table.name(), "pg_type", id, id);
      add("type", "_" + table.name(), "pg_type", DatabaseView.rowType(table).arrayOid(), id);
      if (table.viewSql() != null) {
        add("rule", "_RETURN", "pg_rewrite", SyntheticOids.of(id, 0), id);
      }
      for (ColumnDescriptor it : table.visibleColumns()) {
        int number = table.columnNumber(it.id());
        column(table.kindName(), it.name(), number, it);
        if (it.defaultSql() != null && !it.filling().isIdentity()) {
          add("default value", it.name(), "pg_attrdef", SyntheticOids.of(id, number), it);
        }
      }
      ConstraintView.of(table, view.catalog())
          .forEach(it -> add("table constraint", it.name(), "pg_constraint", it.oid(), it));
      DatabaseView.indexes(table).stream()
          .map(it -> it.index())
          .forEach(it -> add("index", it.name(), "pg_class", it.oid(), it));
      table.triggers().list().forEach(it -> add("trigger", it.name(), "pg_trigger", it.oid(), it));
      var properties = table.properties();
      for (var it : properties.security().policies()) {
        add("policy", it.name(), "pg_policy", it.id(), it);
      }
      for (var it : properties.replication().memberships()) {
        add("publication relation", Long.toString(it.id()), "pg_publication_rel", it.id(), it);
      }
      for (var it : table.declarations().listedStatistics()) {
        add("statistics object", it.name(), "pg_statistic_ext", PgStatisticExt.oid(table, it), it);
      }
    }

    void type(TypeDescriptor type) {
      add("type", type.name(), "pg_type", type.id(), type);
      add("type", "_" + type.name(), "pg_type", type.arrayOid(), type.id());
      if (type.type().user() instanceof RowType row) {
        add("composite type", type.name(), "pg_class", type.id(), type.id());
        for (int i = 0; i < row.fields().size(); i++) {
          RowType.Field field = row.fields().get(i);
          column("composite type", field.name(), type.fieldNumber(i), field);
        }
      }
      DomainConstraint.of(List.of(type), view)
          .forEach(
              it -> add("domain constraint", it.check().name(), "pg_constraint", it.oid(), it));
      DomainNotNull.of(List.of(type), view)
          .forEach(it -> add("domain constraint", it.name(), "pg_constraint", it.oid(), it));
    }

    /// A temporary schema comes and goes with its session, and no statement names it.
    void schema(SchemaDescriptor schema) {
      if (!schema.isTemporary()) {
        add("schema", schema.name(), "pg_namespace", schema.id(), schema);
      }
      schema.collations().forEach(it -> add("collation", it.name(), "pg_collation", it.id(), it));
    }

    void database(DatabaseDescriptor database) {
      database.casts().casts().forEach(it -> add("cast", "", "pg_cast", it.id(), it));
      for (var it : database.publications()) {
        add("publication", it.name(), "pg_publication", it.id(), it);
      }
      for (var it : database.installations().extensions()) {
        long oid = ExtensionCatalog.oid(it.extension());
        add("extension", it.extension().sqlName(), "pg_extension", oid, it);
      }
      for (SearchObject it : database.installations().searchObjects()) {
        String type = "text search " + it.kind().name().toLowerCase(Locale.ROOT);
        Address address = new Address(ExtensionCatalog.catalogOf(it), it.oid());
        found.add(new CatalogObject(holder, type, it.name(), address, it));
      }
    }
  }
}
