package io.massifdb.systemcatalog.pgcatalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.ArrayTypeNames;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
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
  private static final long ENUM_IN = 3506;
  private static final long ENUM_OUT = 3507;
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
    for (RelationView relation : SystemRelationViews.all()) {
      long arrayOid = requireNonNull(SystemRelationViews.rowType(relation.oid())).arrayOid();
      composite(
              common(rows.add(), relation.schemaId(), DatabaseView.BOOTSTRAP_ROLE), relation.oid())
          .set("oid", relation.oid())
          .set("typname", relation.name())
          .set("typlen", -1)
          .set("typtype", "c")
          .set("typcategory", "C")
          .set("typarray", arrayOid)
          .set("typalign", "d")
          .set("typstorage", "x");
      array(
              common(rows.add(), relation.schemaId(), DatabaseView.BOOTSTRAP_ROLE),
              arrayOid,
              relation.oid(),
              "d")
          .set("typname", "_" + relation.name());
    }
  }

  @Override
  protected List<List<@Nullable Object>> inDatabase(
      List<List<@Nullable Object>> builtInRows, DatabaseView database) {
    List<List<@Nullable Object>> rows =
        new ExtensionCatalog(database)
            .placed(
                Each.filter(builtInRows, row -> existsAt(row, database.postgresVersion())),
                ordinal("typnamespace"),
                ExtensionCatalog::ownerOfType);
    Installations installed = ExtensionCatalog.names(database).installations();
    return installed.hasChangedPrivileges()
        ? Each.map(rows, row -> withPrivileges(row, installed, database))
        : rows;
  }

  private List<@Nullable Object> withPrivileges(
      List<@Nullable Object> row, Installations installed, DatabaseView database) {
    long oid = (Long) requireNonNull(row.getFirst());
    SqlType type = TypeCatalog.holderOfPrivileges(oid);
    if (type == null || type.oid() != oid) {
      return row;
    }
    List<@Nullable Object> changed = new ArrayList<>(row);
    changed.set(
        ordinal("typacl"),
        AclItems.of(
            "T",
            BuiltInGrants.OWNER,
            installed.privileges(type),
            Privilege.USAGE_FOR_ALL,
            database));
    return changed;
  }

  /// The row type of a system table exists only with its table.
  private static boolean existsAt(List<@Nullable Object> type, PostgresVersion version) {
    long table = RowType.tableOf(((Number) requireNonNull(type.getFirst())).intValue());
    return SystemRelationViews.of(table) == null || SystemRelationViews.of(table, version) != null;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    List<TypeDescriptor> types = new ArrayList<>(rows.wantedTypes(database));
    rows.wantedTables(database).forEach(table -> types.add(DatabaseView.rowType(table)));
    for (TypeDescriptor type : types) {
      type(rows.add(), type, database);
      TypeCatalog.PgType facts = TypeCatalog.of(type.type());
      array(
              common(rows.add(), type.schemaId(), database.roleOid(type.owner())),
              type.arrayOid(),
              type.id(),
              facts.alignment())
          .set("typname", ArrayTypeNames.of(type.id(), database.catalog()))
          .set("typcollation", collation(type, database));
    }
  }

  private static long collation(TypeDescriptor type, DatabaseView database) {
    return BuiltInCollations.codePointOid(
        CatalogTypes.codePointCollation(type.type(), database.catalog()),
        database.collations().oid(type.type(), TypeCatalog.of(type.type()).collation()));
  }

  private static void type(RowSet.Row row, TypeDescriptor descriptor, DatabaseView database) {
    SqlType type = descriptor.type();
    TypeCatalog.PgType facts = TypeCatalog.of(type);
    common(row, descriptor.schemaId(), database.roleOid(descriptor.owner()))
        .set("oid", descriptor.id())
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
        .set("typcollation", collation(descriptor, database));
    DomainType domain = type.domain();
    if (domain == null && type.row() != null) {
      composite(row, descriptor.id());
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
        .set("typndims", baseDomainId == 0 && domain.base().isArray() ? 1 : 0)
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
    boolean output = column.equals("typoutput");
    SqlType base = domain.base();
    if (base.isArray()) {
      return output ? ARRAY_OUT : ARRAY_SEND;
    }
    if (base.row() != null) {
      return output ? RECORD_OUT : RECORD_SEND;
    }
    RangeDefinition range = base.range();
    if (range != null) {
      return (range.isMultirange() ? MULTIRANGE_IN : RANGE_IN) + (output ? 1 : 3);
    }
    return output ? ENUM_OUT : ENUM_SEND;
  }

  private static RowSet.Row composite(RowSet.Row row, long relation) {
    return row.set("typrelid", relation)
        .set("typinput", RECORD_IN)
        .set("typoutput", RECORD_OUT)
        .set("typreceive", RECORD_RECV)
        .set("typsend", RECORD_SEND);
  }

  private static RowSet.Row array(RowSet.Row row, long oid, long element, String elementAlignment) {
    return row.set("oid", oid)
        .set("typlen", -1)
        .set("typtype", "b")
        .set("typcategory", "A")
        .set("typsubscript", ARRAY_SUBSCRIPT)
        .set("typelem", element)
        .set("typinput", ARRAY_IN)
        .set("typoutput", ARRAY_OUT)
        .set("typreceive", ARRAY_RECV)
        .set("typsend", ARRAY_SEND)
        .set("typalign", elementAlignment.equals("d") ? "d" : "i")
        .set("typstorage", "x");
  }

  private static RowSet.Row common(RowSet.Row row, long schema, long owner) {
    return row.set("typnamespace", schema)
        .set("typowner", owner)
        .set("typisdefined", true)
        .set("typdelim", ",")
        .set("typtypmod", -1);
  }
}
