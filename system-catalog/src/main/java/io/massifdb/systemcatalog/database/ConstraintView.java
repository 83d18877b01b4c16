package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// One row of `pg_constraint`.
public sealed interface ConstraintView {
  long oid();

  TableDescriptor table();

  String name();

  List<Integer> columnIds();

  default ForeignKey.Timing timing() {
    if (this instanceof KeyConstraint key) {
      return key.key().index().timing();
    }
    return this instanceof Reference reference
        ? reference.foreignKey().timing()
        : ForeignKey.Timing.NOT_DEFERRABLE;
  }

  default boolean isEnforced() {
    return switch (this) {
      case KeyConstraint _, NotNull _ -> true;
      case Check check -> check.check().enforced();
      case Reference reference -> reference.foreignKey().enforced();
    };
  }

  default boolean isValidated() {
    return switch (this) {
      case KeyConstraint _ -> true;
      case NotNull notNull -> !notNull.column().nullable();
      case Check check -> check.check().validated();
      case Reference reference -> reference.foreignKey().validated();
    };
  }

  /// A PRIMARY KEY, UNIQUE or EXCLUDE constraint. It has the oid of its index.
  record KeyConstraint(TableIndex key) implements ConstraintView {
    @Override
    public long oid() {
      return key.index().oid();
    }

    @Override
    public TableDescriptor table() {
      return key.table();
    }

    @Override
    public String name() {
      return key.index().name();
    }

    @Override
    public List<Integer> columnIds() {
      return key.index().columnIds();
    }
  }

  record Check(long oid, TableDescriptor table, CheckConstraint check) implements ConstraintView {
    public Definition condition() {
      return new Definition(
          table, Definition.Kind.CHECK, table.checks().indexOf(check), check.expressionSql());
    }

    @Override
    public String name() {
      return check.name();
    }

    @Override
    public List<Integer> columnIds() {
      return check.columnIds();
    }
  }

  record NotNull(long oid, TableDescriptor table, String name, ColumnDescriptor column)
      implements ConstraintView {
    /// The numbers of their oids lie between those of the checks and of the inherited foreign keys.
    private static final int FIRST_NUMBER = 256;

    @Override
    public List<Integer> columnIds() {
      return List.of(column.id());
    }

    public boolean noInherit() {
      return Objects.requireNonNull(column.notNull()).noInherit();
    }

    /// Version 15 lists only those that are NOT VALID, which `attnotnull` cannot tell there.
    public static List<NotNull> of(TableDescriptor table, PostgresVersion version) {
      boolean listsAll = version.listsLaterConstraints();
      if (!listsAll && !Each.any(table.columns(), ColumnDescriptor::hasUnvalidatedNotNull)) {
        return List.of();
      }
      Map<Integer, String> names = NotNullNames.of(table);
      List<NotNull> listed = new ArrayList<>();
      int number = Math.max(FIRST_NUMBER, table.checks().size());
      for (ColumnDescriptor column : table.numberedColumns()) {
        String name = names.get(column.id());
        if (name != null && (listsAll || column.nullable())) {
          listed.add(new NotNull(SyntheticOids.of(table.id(), number), table, name, column));
        }
        number++;
      }
      return Collections.unmodifiableList(listed);
    }
  }

  /// @param parentOid of the parent's constraint if a partition has the key from there; else 0
  record Reference(long oid, TableDescriptor table, ForeignKey foreignKey, long parentOid)
      implements ConstraintView {
    @Override
    public String name() {
      return foreignKey.name();
    }

    @Override
    public List<Integer> columnIds() {
      return foreignKey.columnIds();
    }
  }

  /// Returns the constraints that the SQL standard knows: all but EXCLUDE.
  static List<ConstraintView> standardOf(TableDescriptor table, CatalogSnapshot catalog) {
    return withInherited(table, catalog).stream()
        .filter(it ->
            !(it instanceof KeyConstraint key
                && key.key().index().excludes()
                && !key.key().index().isTemporalKey()))
        .toList();
  }

  /// Also returns the foreign keys that a partition has from its ancestors. Only those store them.
  static List<ConstraintView> withInherited(TableDescriptor table, CatalogSnapshot catalog) {
    List<ConstraintView> constraints = of(table, catalog);
    TableDescriptor parent = PartitionTree.parent(catalog, table);
    if (parent == null) {
      return constraints;
    }
    // The numbers of the checks count up from 0, and these count down.
    int number = SyntheticOids.NUMBER_MAX;
    for (ConstraintView above : withInherited(parent, catalog)) {
      if (above instanceof Reference it
          && !Each.any(
              table.foreignKeys(),
              own -> PartitionTree.isCopy(table, own, parent, it.foreignKey()))) {
        ForeignKey key =
            it.foreignKey()
                .withColumns(
                    id -> PartitionTree.columnIds(parent, List.of(id), table).getFirst(), id -> id);
        constraints.add(
            new Reference(SyntheticOids.of(table.id(), number--), table, key, it.oid()));
      }
    }
    return constraints;
  }

  static List<ConstraintView> of(TableDescriptor table, CatalogSnapshot catalog) {
    List<ConstraintView> constraints = new ArrayList<>();
    for (TableIndex index : DatabaseView.indexes(table)) {
      if (index.isConstraint()) {
        constraints.add(new KeyConstraint(index));
      }
    }
    int number = 0;
    for (CheckConstraint check : table.checks()) {
      constraints.add(new Check(SyntheticOids.of(table.id(), number++), table, check));
    }
    for (ForeignKey foreignKey : table.foreignKeys()) {
      constraints.add(new Reference(foreignKey.oid(), table, foreignKey, 0));
    }
    constraints.addAll(NotNull.of(table, catalog.postgresVersion()));
    return constraints;
  }
}
