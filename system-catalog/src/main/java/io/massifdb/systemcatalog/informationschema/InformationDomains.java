package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.DomainType;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.domains`.
public final class InformationDomains extends ListedTable {
  public InformationDomains() {
    super(SystemSchemas.INFORMATION_SCHEMA, "domains");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TypeDescriptor type : database.types()) {
      DomainType domain = type.type().domain();
      if (domain != null) {
        RowSet.Row row = rows.add();
        InformationColumns.type(row, domain.base());
        row.set("domain_catalog", database.name())
            .set("domain_schema", database.schemaName(type.schemaId()))
            .set("domain_name", type.name())
            .set("domain_default", database.text(Definition.defaultOf(type)))
            .set("udt_catalog", database.name())
            .set("udt_schema", SystemSchemas.PG_CATALOG)
            .set("udt_name", TypeCatalog.of(domain.base()).name())
            .set("dtd_identifier", "1");
      }
    }
  }
}
