package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.ArrayTypeNames;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_type`: the system's types, and those of users with the types of their arrays.
public final class PgType extends CatalogTable {
  private static final long ARRAY_IN = 750;
  private static final long ARRAY_OUT = 751;
  private static final long ARRAY_RECV = 2400;
  private static final long ARRAY_SEND = 2401;
  private static final long ARRAY_SUBSCRIPT = 6179;
  private static final long ENUM_IN = 3504;
  private static final long ENUM_OUT = 3505;
  private static final long ENUM_RECV = 3532;
  private static final long ENUM_SEND = 3533;
  private static final long RECORD_IN = 2290;
  private static final long RECORD_OUT = 2291;
  private static final long RECORD_RECV = 2402;
  private static final long RECORD_SEND = 2403;
  private static final long RANGE_IN = 3834;
  private static final long MULTIRANGE_IN = 4231;
  private static final long DOMAIN_IN = 2597;
  private static final long DOMAIN_RECV = 2598;

  public PgType() {
    super(
        "pg_type",
        1.2,
        SystemKey.oid("oid"),
        SystemKey.name("typname"),
        SystemKey.parent("typrelid"),
        SystemKey.parent("typelem"),
        SystemKey.parent("typarray"));
  }

  @Override
  protected void fillBuiltIn(RowSet rows) {
    rows.addAll(TypeCatalog.TYPES.content());
  }

  @Override
  protected List<List<@Nullable Object>> inDatabase(
      List<List<@Nullable Object>> builtInRows, DatabaseView database) {
    return new ExtensionCatalog(database)
        .placed(builtInRows, ordinal("typnamespace"), ExtensionCatalog::ownerOfType);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    List<TypeDescriptor> types = new ArrayList<>(rows.wantedTypes(database));
    rows.wantedTables(database).forEach(table -> types.add(DatabaseView.rowType(table)));
    for (TypeDescriptor type : types) {
      type(rows.add(), type, database);
      array(
          rows.add().set("typname", ArrayTypeNames.of(type.id(), database.catalog())),
          type,
          database);
    }
  }

  private static void type(RowSet.Row row, TypeDescriptor descriptor, DatabaseView database) {
    SqlType type = descriptor.type();
    TypeCatalog.PgType facts = TypeCatalog.of(type);
    common(row, descriptor, database);
    row.set("oid", descriptor.id())
        .set("typname", descriptor.name())
        .set(
            "typacl",
            AclItems.of(
                "T",
                descriptor.owner(),
                descriptor.privileges(),
                Privilege.USAGE_FOR_ALL,
                database))
        .set("typlen", facts.length())
        .set("typbyval", facts.byValue())
        .set("typtype", descriptor.isDomain() ? "d" : type.row() == null ? "e" : "c")
        .set("typcategory", facts.category())
        .set("typarray", descriptor.arrayOid())
        .set("typalign", facts.alignment())
        .set("typstorage", facts.storage())
        .set("typcollation", database.collations().oid(type, facts.collation()));
    DomainType domain = type.domain();
    if (domain == null && type.row() != null) {
      row.set("typrelid", descriptor.id())
          .set("typinput", RECORD_IN)
          .set("typoutput", RECORD_OUT)
          .set("typreceive", RECORD_RECV)
          .set("typsend", RECORD_SEND);
    } else if (type.user() instanceof RangeDefinition range) {
      // The four functions have consecutive oids.
      long first = range.isMultirange() ? MULTIRANGE_IN : RANGE_IN;
      row.set("typtype", range.isMultirange() ? "m" : "r")
          .set("typinput", first)
          .set("typoutput", first + 1)
          .set("typreceive", first + 2)
          .set("typsend", first + 3);
    } else if (domain == null) {
      row.set("typinput", ENUM_IN)
          .set("typoutput", ENUM_OUT)
          .set("typreceive", ENUM_RECV)
          .set("typsend", ENUM_SEND);
    } else {
      domain(row, domain, descriptor.baseDomainId());
      Definition value = Definition.defaultOf(descriptor);
      row.setText("typdefault", value)
          .set("typdefaultbin", value == null ? null : NodeTrees.of(value));
    }
  }

  private static void domain(RowSet.Row row, DomainType domain, long baseDomainId) {
    row.set("typinput", DOMAIN_IN)
        .set("typoutput", base(domain, "typoutput"))
        .set("typreceive", DOMAIN_RECV)
        .set("typsend", base(domain, "typsend"))
        .set("typnotnull", domain.notNull())
        .set("typbasetype", baseDomainId != 0 ? baseDomainId : domain.base().catalogOid())
        .set("typtypmod", baseDomainId != 0 ? -1 : domain.base().typmod());
  }

  /// Returns the base type's value in this `pg_type` column.
  private static @Nullable Object base(DomainType domain, String column) {
    int ordinal = TypeCatalog.TYPES.ordinal(column);
    for (List<@Nullable Object> row : TypeCatalog.TYPES.content()) {
      if (Long.valueOf(domain.base().oid()).equals(row.getFirst())) {
        return row.get(ordinal);
      }
    }
    return column.equals("typoutput") ? ENUM_OUT : ENUM_SEND;
  }

  private static void array(RowSet.Row row, TypeDescriptor descriptor, DatabaseView database) {
    common(row, descriptor, database);
    row.set("oid", descriptor.arrayOid())
        .set("typlen", -1)
        .set("typtype", "b")
        .set("typcategory", "A")
        .set("typsubscript", ARRAY_SUBSCRIPT)
        .set("typelem", descriptor.id())
        .set("typinput", ARRAY_IN)
        .set("typoutput", ARRAY_OUT)
        .set("typreceive", ARRAY_RECV)
        .set("typsend", ARRAY_SEND)
        .set(
            "typcollation",
            database
                .collations()
                .oid(descriptor.type(), TypeCatalog.of(descriptor.type()).collation()))
        .set("typalign", "i")
        .set("typstorage", "x");
  }

  private static void common(RowSet.Row row, TypeDescriptor descriptor, DatabaseView database) {
    row.set("typnamespace", descriptor.schemaId())
        .set("typowner", database.roleOid(descriptor.owner()))
        .set("typisdefined", true)
        .set("typdelim", ",")
        .set("typtypmod", -1);
  }
}
