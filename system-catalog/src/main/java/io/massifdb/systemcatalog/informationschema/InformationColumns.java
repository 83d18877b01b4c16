package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.function.system.TypeMeasures;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.RelationView.Attribute;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.Objects;

/// `information_schema.columns`: the columns of tables and views, in the standard's form.
public final class InformationColumns extends CatalogTable {
  public InformationColumns() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "columns",
        4,
        SystemKey.parentName("table_name"),
        SystemKey.schema("table_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RelationView relation : rows.wantedTablesAndViews(database)) {
      for (Attribute attribute : relation.attributes()) {
        RowSet.Row row = rows.add();
        add(row, database, relation, attribute);
        type(row, attribute.type());
        names(row, attribute.type(), database);
        Collation collation = attribute.type().collation();
        if (collation != null) {
          row.set("collation_catalog", database.name())
              .set("collation_name", collation.name())
              .set(
                  "collation_schema",
                  database
                      .collations()
                      .defined(collation.name())
                      .map(it -> it.schema().name())
                      .orElse(SystemSchemas.PG_CATALOG));
        }
        if (attribute.filling().isIdentity()) {
          identity(row, attribute, database);
        }
      }
    }
  }

  private static void add(
      RowSet.Row row, DatabaseView database, RelationView relation, Attribute attribute) {
    SqlType type = attribute.type();
    row.set("table_catalog", database.name())
        .set("table_schema", relation.schema())
        .set("table_name", relation.name())
        .set("column_name", attribute.name())
        .set("ordinal_position", attribute.number())
        .setText("column_default", attribute.isGenerated() ? null : attribute.value())
        .set("is_nullable", attribute.required() || refusesNull(type) ? "NO" : "YES")
        .set("dtd_identifier", Integer.toString(attribute.number()))
        .set("is_self_referencing", "NO")
        .set("is_identity", attribute.filling().isIdentity() ? "YES" : "NO")
        .set("identity_cycle", "NO")
        .set("is_generated", attribute.isGenerated() ? "ALWAYS" : "NEVER")
        .setText("generation_expression", attribute.isGenerated() ? attribute.value() : null)
        .set("is_updatable", relation.kind() == RelationView.Kind.TABLE ? "YES" : "NO");
  }

  private static boolean refusesNull(SqlType type) {
    DomainType domain = type.domain();
    return domain != null && domain.notNull();
  }

  /// Sets the type columns that several views share.
  static void type(RowSet.Row row, SqlType type) {
    row.set("data_type", dataType(type))
        .set("character_maximum_length", TypeMeasures.characterLength(type))
        .set("character_octet_length", TypeMeasures.octetLength(type))
        .set("numeric_precision", TypeMeasures.numericPrecision(type))
        .set("numeric_precision_radix", TypeMeasures.numericRadix(type))
        .set("numeric_scale", TypeMeasures.numericScale(type))
        .set("datetime_precision", TypeMeasures.datetimePrecision(type));
  }

  private static String dataType(SqlType type) {
    if (type.isArray()) {
      return "ARRAY";
    }
    boolean defined =
        type.kind() == TypeKind.ENUM
            || type.range() != null
            || (type.base().user() instanceof RowType row && row.isOfTable())
            || Extension.of(type) != null;
    return defined ? "USER-DEFINED" : type.kind().sqlName();
  }

  /// Sets the names of the base type and of the domain, if any.
  private static void names(RowSet.Row row, SqlType type, DatabaseView database) {
    row.set("udt_catalog", database.name())
        .set("udt_schema", schema(type.base(), database))
        .set("udt_name", TypeCatalog.of(type.base()).name());
    if (type.domain() != null) {
      row.set("domain_catalog", database.name())
          .set("domain_schema", schema(type, database))
          .set("domain_name", TypeCatalog.of(type).name());
    }
  }

  private static String schema(SqlType type, DatabaseView database) {
    Extension owner = type.domain() == null ? Extension.of(type) : null;
    if (owner != null) {
      return Objects.requireNonNullElse(
          ExtensionCatalog.names(database).schema(owner), SystemSchemas.PUBLIC);
    }
    int oid = (type.element() == null ? type : type.element()).catalogOid();
    return CatalogTypes.descriptor(oid, database.catalog(), database.id())
        .filter(user -> user.id() == oid)
        .map(user -> database.schemaName(user.schemaId()))
        .orElse(SystemSchemas.PG_CATALOG);
  }

  private static void identity(RowSet.Row row, Attribute attribute, DatabaseView database) {
    boolean always = attribute.filling() == ColumnDescriptor.Filling.IDENTITY_ALWAYS;
    row.set("identity_generation", always ? "ALWAYS" : "BY DEFAULT");
    if (database.catalog().relation(attribute.sequenceId()).orElse(null)
        instanceof SequenceDescriptor sequence) {
      row.set("identity_start", Long.toString(sequence.start()))
          .set("identity_increment", Long.toString(sequence.increment()))
          .set("identity_maximum", Long.toString(sequence.maximum()))
          .set("identity_minimum", Long.toString(sequence.minimum()))
          .set("identity_cycle", sequence.cycle() ? "YES" : "NO");
    }
  }
}
