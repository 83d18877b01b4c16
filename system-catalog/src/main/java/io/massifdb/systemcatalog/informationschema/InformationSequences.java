package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.function.system.TypeMeasures;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `information_schema.sequences`. Sequences of identity columns appear in `columns` instead.
public final class InformationSequences extends CatalogTable {
  public InformationSequences() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "sequences",
        0.4,
        SystemKey.name("sequence_name"),
        SystemKey.schema("sequence_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (SequenceDescriptor sequence : rows.wantedSequences(database)) {
      if (database.isIdentity(sequence)) {
        continue;
      }
      SqlType type = sequence.type();
      rows.add(Audience.usersOfSequence(sequence))
          .set("sequence_catalog", database.name())
          .set("sequence_schema", database.schemaName(sequence.schemaId()))
          .set("sequence_name", sequence.name())
          .set("data_type", type.sqlName())
          .set("numeric_precision", TypeMeasures.numericPrecision(type))
          .set("numeric_precision_radix", 2)
          .set("numeric_scale", 0)
          .set("start_value", Long.toString(sequence.start()))
          .set("minimum_value", Long.toString(sequence.minimum()))
          .set("maximum_value", Long.toString(sequence.maximum()))
          .set("increment", Long.toString(sequence.increment()))
          .set("cycle_option", sequence.cycle() ? "YES" : "NO");
    }
  }
}
