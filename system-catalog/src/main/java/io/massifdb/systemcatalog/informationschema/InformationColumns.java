package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.RelationView.Attribute;
import io.massifdb.systemcatalog.database.Updatability;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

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
    for (RelationView relation : StandardView.standard(rows.wantedTablesAndViews(database))) {
      for (Attribute attribute : relation.attributes()) {
        RowSet.Row row = rows.add(Audience.usersOfColumn(relation, attribute));
        DescribedType type = new DescribedType(attribute.type(), database);
        StandardView.name(row, "table", relation.schema(), relation.name(), database)
            .set("column_name", attribute.name())
            .set("ordinal_position", attribute.number())
            .setText("column_default", attribute.isGenerated() ? null : attribute.value())
            .set("is_nullable", StandardView.yesOrNo(!attribute.required() && !type.refusesNull()))
            .set("dtd_identifier", Integer.toString(attribute.number()))
            .set("is_self_referencing", "NO")
            .set("is_identity", StandardView.yesOrNo(attribute.filling().isIdentity()))
            .set("identity_cycle", "NO")
            .set("is_generated", attribute.isGenerated() ? "ALWAYS" : "NEVER")
            .setText("generation_expression", attribute.isGenerated() ? attribute.value() : null)
            .setOnRead(
                "is_updatable",
                session ->
                    StandardView.yesOrNo(
                        new Updatability(session, false)
                            .ofColumn(relation.oid(), attribute.number())));
        DescribedType base = type.base();
        base.setMeasures(base.setName(row, "udt")).set("data_type", base.dataType());
        type.setCollation(
            row, relation.codePointCollation(attribute, database.catalog()), relation.schemaId());
        if (attribute.type().domain() != null) {
          type.setName(row, "domain");
        }
        if (attribute.filling().isIdentity()) {
          identity(row, attribute, database);
        }
      }
    }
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
