package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.RelationView.Attribute;
import io.massifdb.systemcatalog.partition.PartitionCatalog;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_attribute`: the columns of every relation.
public final class PgAttribute extends CatalogTable {
  public PgAttribute() {
    super("pg_attribute", 6, SystemKey.parent("attrelid"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RelationView relation : rows.wantedRelations(database)) {
      int next = 1;
      for (Attribute attribute : relation.attributes()) {
        for (; next < attribute.number(); next++) {
          addDropped(rows, relation, next, database);
        }
        add(rows, relation, attribute, database);
        next = attribute.number() + 1;
      }
      for (int last = count(relation); next <= last; next++) {
        addDropped(rows, relation, next, database);
      }
    }
  }

  /// The highest number of a column, dropped ones included.
  static int count(RelationView relation) {
    TableDescriptor table = relation.table();
    if (table != null) {
      return table.numberedColumns().size();
    }
    return relation.attributes().size()
        + (relation.descriptor() instanceof TypeDescriptor type ? type.droppedFields().size() : 0);
  }

  private static void addDropped(
      RowSet rows, RelationView relation, int number, DatabaseView database) {
    // PostgreSQL keeps how the values were stored. A composite type here does not.
    TableDescriptor table = relation.table();
    SqlType former = table == null ? SqlType.INT4 : table.numberedColumns().get(number - 1).type();
    TypeCatalog.PgType type = TypeCatalog.of(former);
    rows.add()
        .set("attrelid", relation.oid())
        .set("attname", "........pg.dropped." + number + "........")
        .set("atttypid", 0)
        .set("attstattarget", database.postgresVersion().showsDefaultTargetAsNull() ? null : 0)
        .set("attlen", type.length())
        .set("attnum", number)
        .set("attndims", type.isArray() ? 1 : 0)
        .set("attcacheoff", -1)
        .set("atttypmod", former.typmod())
        .set("attbyval", type.byValue())
        .set("attalign", type.alignment())
        .set("attstorage", type.storage())
        .set("attnotnull", false)
        .set("atthasdef", false)
        .set("attidentity", "")
        .set("attgenerated", "")
        .set("attisdropped", true)
        .set("attislocal", true)
        .set("attcollation", type.collation());
  }

  private static void add(
      RowSet rows, RelationView relation, Attribute attribute, DatabaseView database) {
    TypeCatalog.PgType type = TypeCatalog.of(attribute.type());
    Declarations.OfColumn declared = declared(relation, attribute);
    RowSet.Row row = rows.add();
    PartitionCatalog.describe(row, relation, attribute.name(), database);
    row.set("attrelid", relation.oid())
        .set("attname", attribute.name())
        .set("atttypid", type.oid())
        .set("attstattarget", statisticsTarget(declared.statisticsTarget(), database))
        .set("attcompression", declared.compression())
        .set("attoptions", PgClass.array(declared.options()))
        .set("attlen", type.length())
        .set("attnum", attribute.number())
        .set("attndims", type.isArray() && relation.index() == null ? 1 : 0)
        .set("attcacheoff", -1)
        .set("atttypmod", attribute.type().domain() == null ? attribute.type().typmod() : -1)
        .set("attbyval", type.byValue())
        .set("attalign", type.alignment())
        .set("attstorage", declared.storage().isEmpty() ? type.storage() : declared.storage())
        .set("attnotnull", attribute.required())
        .set("atthasdef", attribute.value() != null)
        .set("attidentity", attribute.identity())
        .set("attgenerated", attribute.generation())
        .set(
            "attcollation",
            database
                .collations()
                .oid(
                    attribute.type(),
                    relation.schemaId(),
                    collation(relation, attribute, type, database)))
        .set("attacl", acl(relation, attribute, database));
    if (attribute.filling() == ColumnDescriptor.Filling.GENERATED_VIRTUAL) {
      row.setOnRead("attgenerated", session -> OlderDumps.generation(relation, attribute, session));
    }
  }

  static @Nullable Integer statisticsTarget(int target, DatabaseView database) {
    return target < 0 && database.postgresVersion().showsDefaultTargetAsNull() ? null : target;
  }

  /// A column of an index is stored as that of its table, and has the options of its operator
  /// class.
  private static Declarations.OfColumn declared(RelationView relation, Attribute attribute) {
    if (!(relation.descriptor() instanceof TableDescriptor table)
        || table.declarations().equals(Declarations.NONE)) {
      return Declarations.OfColumn.NONE;
    }
    Declarations declared = table.declarations();
    Declarations.OfColumn column =
        declared.column(table.column(attribute.name()).map(ColumnDescriptor::id).orElse(0));
    IndexDescriptor index = relation.index();
    if (index == null) {
      return column;
    }
    Declarations.OfKey key = declared.index(index).key(attribute.number() - 1);
    return column.withStatisticsTarget(key.statisticsTarget()).withOptions(key.options());
  }

  private static @Nullable ArrayValue acl(
      RelationView relation, Attribute attribute, DatabaseView database) {
    TableDescriptor table = relation.table();
    return table == null
        ? null
        : AclItems.ofColumn(
            table.owner(),
            table.properties().privileges(),
            table.column(attribute.name()).map(ColumnDescriptor::id).orElse(0),
            database);
  }

  /// The catalog's own text columns compare by bytes, and the stored columns of an index do not
  /// compare at all.
  private static long collation(
      RelationView relation, Attribute attribute, TypeCatalog.PgType type, DatabaseView database) {
    boolean stored =
        relation.index() != null
            && attribute.number()
                > relation.attributes().size() - relation.index().storedColumnIds().size();
    if (stored || type.collation() == 0) {
      return 0;
    }
    Collation own = attribute.type().collation();
    if (own != null && own.isDefault()) {
      return TypeCatalog.of(SqlType.TEXT).collation();
    }
    return BuiltInCollations.codePointOid(
        relation.codePointCollation(attribute, database.catalog()), type.collation());
  }
}
