package io.massifdb.ddl.sequence;

import static io.massifdb.ddl.DdlContext.column;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// ALTER COLUMN ... ADD GENERATED AS IDENTITY, SET GENERATED, RESTART, DROP IDENTITY.
public final class IdentityChanges {
  private IdentityChanges() {}

  public static SchemaChange add(
      TableDescriptor table, AlterAction.AddIdentity add, DdlContext context) {
    ColumnDescriptor column = column(table, add.column());
    if (column.nullable()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "column \"%s\" of relation \"%s\" must be declared NOT NULL before identity can be added"
              .formatted(column.name(), table.name()));
    }
    if (column.filling().isIdentity() || column.defaultSql() != null) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "column \"%s\" of relation \"%s\" already has %s"
              .formatted(
                  column.name(),
                  table.name(),
                  column.filling().isIdentity() ? "identity" : "a default value"));
    }
    SchemaDescriptor schema = context.catalog().schema(table.schemaId()).orElseThrow();
    SequenceDescriptor sequence =
        Sequences.ofColumn(
            new Ddl.ColumnDefinition(
                add.column(),
                column.type(),
                true,
                add.filling(),
                add.sequence(),
                false,
                null,
                List.of(),
                List.of()),
            schema,
            context.freeName(schema.id(), table.name(), List.of(column.name()), "seq", List.of()),
            table.id(),
            column.id(),
            context);
    return context
        .with(context.catalog().with(sequence))
        .store(
            table.withColumn(
                column.id(),
                it ->
                    it.withFilling(add.filling())
                        .withDefault(Sequences.nextValue(sequence))
                        .withOwnedSequence(sequence.id())));
  }

  public static SchemaChange set(
      TableDescriptor table, AlterAction.SetIdentity set, DdlContext context) {
    ColumnDescriptor column = identity(table, set.column());
    CatalogSnapshot catalog = context.catalog();
    TableDescriptor changed = table;
    ColumnDescriptor.Filling filling = set.filling();
    if (filling != null) {
      changed = table.withColumn(column.id(), it -> it.withFilling(filling));
    }
    Ddl.SequenceOptions options = set.sequence();
    SchemaChange restarts = SchemaChange.of(catalog);
    if (options != null
        && catalog.relation(column.ownedSequenceId()).orElse(null)
            instanceof SequenceDescriptor sequence) {
      restarts = Sequences.alter(sequence, options, context);
      catalog = restarts.catalog();
    }
    return restarts.then(context.with(catalog).store(changed));
  }

  public static SchemaChange drop(
      TableDescriptor table, SqlIdentifier name, boolean ifExists, DdlContext context) {
    if (!column(table, name).filling().isIdentity() && ifExists) {
      return SchemaChange.nothing(
          context.catalog(),
          "00000",
          "column \"%s\" of relation \"%s\" is not an identity column, skipping"
              .formatted(DdlContext.last(name), table.name()));
    }
    ColumnDescriptor column = identity(table, name);
    return context
        .with(context.catalog().withoutRelation(column.ownedSequenceId()))
        .store(
            table.withColumn(
                column.id(),
                it ->
                    it.withFilling(ColumnDescriptor.Filling.DEFAULT)
                        .withDefault(null)
                        .withOwnedSequence(0)));
  }

  private static ColumnDescriptor identity(TableDescriptor table, SqlIdentifier name) {
    ColumnDescriptor column = column(table, name);
    if (!column.filling().isIdentity()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "column \"%s\" of relation \"%s\" is not an identity column"
              .formatted(column.name(), table.name()));
    }
    return column;
  }
}
