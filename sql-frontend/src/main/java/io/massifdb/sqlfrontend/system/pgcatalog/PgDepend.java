package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.RelationNames;
import io.massifdb.sqlfrontend.parser.SequenceNames;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SyntheticOids;
import io.massifdb.sqlfrontend.system.TableIndex;
import java.util.List;

/// `pg_catalog.pg_depend`: which column owns a sequence, which constraint an index.
public final class PgDepend extends ListedTable {
  private static final long EXTENSION_CATALOG = 3079;
  private static final long TYPE_CATALOG = 1247;

  /// Its row is in `pg_extension.txt`.
  private static final long MASSIF_EXTENSION = 13701;

  public PgDepend() {
    super("pg_depend");
  }

  /// What is there anyway, so that pg_dump leaves it out.
  private static void addExtension(RowSet rows, long catalog, long object) {
    rows.add()
        .set("classid", catalog)
        .set("objid", object)
        .set("refclassid", EXTENSION_CATALOG)
        .set("refobjid", MASSIF_EXTENSION)
        .set("deptype", "e");
  }

  /// Without them pg_dump makes types in the order of their names.
  private static void addParts(RowSet rows, TypeDescriptor type) {
    DomainType domain = type.type().domain();
    RowType row = type.type().row();
    if (domain != null) {
      addPart(rows, type, domain.base());
    } else if (row != null) {
      row.fields().forEach(field -> addPart(rows, type, field.type()));
    }
  }

  private static void addPart(RowSet rows, TypeDescriptor type, SqlType part) {
    SqlType own = part.domain() == null && part.isArray() ? part.elementWithDomain() : part;
    if (own.user() != null) {
      rows.add()
          .set("classid", TYPE_CATALOG)
          .set("objid", type.id())
          .set("refclassid", TYPE_CATALOG)
          .set("refobjid", own.catalogOid())
          .set("deptype", "n");
    }
  }

  /// A view has a rule, which reads relations.
  private static void addView(RowSet rows, TableDescriptor view, DatabaseView database) {
    String sql = view.viewSql();
    if (sql == null) {
      return;
    }
    addRule(rows, view, view.id(), "i");
    for (List<String> name : RelationNames.in(sql)) {
      (name.size() == 1
              ? database.visible(name.getFirst())
              : database.relation(name.get(name.size() - 2), name.getLast()))
          .filter(relation -> !relation.isSystem())
          .ifPresent(relation -> addRule(rows, view, relation.oid(), "n"));
    }
  }

  private static void addRule(RowSet rows, TableDescriptor view, long relation, String type) {
    rows.add()
        .set("classid", PgRewrite.OID)
        .set("objid", SyntheticOids.of(view.id(), 0))
        .set("refclassid", PgClass.OID)
        .set("refobjid", relation)
        .set("deptype", type);
  }

  /// The sequence that a default reads; 0 for none.
  private static long sequence(ColumnDescriptor column, DatabaseView database) {
    String sql = column.defaultSql();
    if (column.ownedSequenceId() != 0 || sql == null) {
      return column.ownedSequenceId();
    }
    List<String> name = SequenceNames.in(sql);
    if (name.isEmpty()) {
      return 0;
    }
    return (name.size() == 1
            ? database.visible(name.getFirst())
            : database.relation(name.get(name.size() - 2), name.getLast()))
        .map(RelationView::oid)
        .orElse(0L);
  }

  private static int ownerNumber(SequenceDescriptor sequence, DatabaseView database) {
    return database.tables().stream()
        .filter(table -> table.id() == sequence.ownerTableId())
        .findFirst()
        .map(table -> table.columnNumber(sequence.ownerColumnId()))
        .orElse(sequence.ownerColumnId());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    addExtension(rows, PgNamespace.OID, SystemSchemas.MASSIF_INTERNAL_OID);
    for (RelationView relation : database.relations()) {
      if (relation.schema().equals(SystemSchemas.MASSIF_INTERNAL)) {
        addExtension(rows, PgClass.OID, relation.oid());
      }
    }
    database.types().forEach(type -> addParts(rows, type));
    for (TableDescriptor table : database.tables()) {
      addView(rows, table, database);
      for (ColumnDescriptor column : table.visibleColumns()) {
        long sequence = column.filling().isIdentity() ? 0 : sequence(column, database);
        if (sequence != 0) {
          rows.add()
              .set("classid", PgAttrdef.OID)
              .set("objid", SyntheticOids.of(table.id(), table.columnNumber(column.id())))
              .set("refclassid", PgClass.OID)
              .set("refobjid", sequence)
              .set("deptype", "n");
        }
      }
    }
    for (SequenceDescriptor sequence : database.sequences()) {
      if (sequence.ownerTableId() != 0) {
        rows.add()
            .set("classid", PgClass.OID)
            .set("objid", sequence.id())
            .set("refclassid", PgClass.OID)
            .set("refobjid", sequence.ownerTableId())
            .set("refobjsubid", ownerNumber(sequence, database))
            .set("deptype", database.isIdentity(sequence) ? "i" : "a");
      }
    }
    for (TableIndex index : database.indexes()) {
      if (index.isConstraint()) {
        rows.add()
            .set("classid", PgClass.OID)
            .set("objid", index.index().oid())
            .set("refclassid", PgConstraint.OID)
            .set("refobjid", index.index().oid())
            .set("deptype", "i");
      }
    }
  }
}
