package io.massifdb.ddl.inheritance;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.partition.PartitionAlterations;
import io.massifdb.ddl.table.ConstraintChanges;
import io.massifdb.ddl.table.ParentLikeness;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Declaration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;

/// Applies one action of ALTER TABLE to a table that has parents or children. A change of a column
/// is repeated for the heirs, and [InheritedConstraints] passes constraints down.
public final class InheritanceAlterations {
  private final TableDescriptor table;
  private final boolean only;
  private final PartitionAlterations.Plain plain;
  private final DdlContext before;

  /// The table, then its heirs, each after its parents.
  private final List<TableDescriptor> tree;

  private final Set<Long> treeIds;
  private SchemaChange change;

  private InheritanceAlterations(
      TableDescriptor table, boolean only, PartitionAlterations.Plain plain, DdlContext before) {
    this.table = table;
    this.only = only;
    this.plain = plain;
    this.before = before;
    this.tree = InheritanceTree.parentsFirst(before.catalog(), table);
    this.treeIds = Set.copyOf(Each.map(tree, TableDescriptor::id));
    this.change = SchemaChange.of(before.catalog());
  }

  /// Leaves all other tables to [PartitionAlterations].
  public static SchemaChange alter(
      TableDescriptor table,
      AlterAction action,
      boolean only,
      PartitionAlterations.Plain plain,
      DdlContext context) {
    if (action instanceof AlterAction.SetParent set) {
      return Parents.set(table, set, context);
    }
    if (table.inheritance().equals(Inheritance.NONE)
        || action instanceof AlterAction.AttachPartition
        || action instanceof AlterAction.DetachPartition) {
      return PartitionAlterations.alter(table, action, only, plain, context);
    }
    InheritanceAlterations alterations = new InheritanceAlterations(table, only, plain, context);
    // DROP ... CASCADE of a type or a function may have taken columns and checks from all tables.
    alterations.adoptOrphans();
    alterations.apply(action);
    alterations.adoptOrphans();
    return alterations.change;
  }

  private void apply(AlterAction action) {
    switch (action) {
      case AlterAction.AddColumn add -> addColumn(add);
      case AlterAction.DropColumn drop -> dropColumn(drop);
      case AlterAction.RenameColumn(var column, var newName) -> {
        refuseOnly("inherited column \"" + last(column) + "\" must be renamed in child tables too");
        requireOwnColumn("rename", last(column));
        alterAll(action);
        tree.forEach(each -> mark(each, it -> it.withColumnRenamed(last(column), last(newName))));
      }
      case AlterAction.SetType set -> {
        String column = DdlContext.column(table, set.column()).name();
        requireOwnColumn("alter", column);
        refuseOnly(
            "type of inherited column \"" + column + "\" must be changed in child tables too");
        alterAll(action);
      }
      case AlterAction.DropExpression drop -> dropExpression(drop);
      case AlterAction.SetDefault _, AlterAction.SetExpression _ -> alterAll(action);
      case AlterAction.Declare(Declaration.OfColumn(_, var option))
          when option instanceof Declaration.Storage || option instanceof Declaration.Statistics ->
          alterAll(action);
      case AlterAction.SetNotNull set -> setNotNull(set);
      case AlterAction.AddConstraint add -> addConstraint(add);
      case AlterAction.DropConstraint drop -> {
        if (!InheritanceTree.checkSources(before.catalog(), table, last(drop.constraint()))
            .isEmpty()) {
          throw inheritedConstraint(last(drop.constraint()));
        }
        alterOne(table, action);
        handDown(only);
      }
      case AlterAction.RenameConstraint rename -> renameConstraint(rename);
      case AlterAction.AlterConstraint _ -> {
        alterOne(table, action);
        handDown(true);
      }
      case AlterAction.ValidateConstraint _ -> {
        alterOne(table, action);
        handDownOrRefuse("constraint must be validated on child tables too");
      }
      default -> alterOne(table, action);
    }
  }

  private void addColumn(AlterAction.AddColumn add) {
    String name = last(add.column().name());
    alterOne(table, add);
    if (table.column(name).isPresent() || tree.size() == 1) {
      return;
    }
    refuseOnly("column must be added to child tables too");
    if (add.column().filling().isIdentity()) {
      throw invalid("cannot recursively add identity column to table that has child tables");
    }
    ColumnDescriptor added = now(table).column(name).orElseThrow();
    AlterAction passed =
        new AlterAction.AddColumn(
            PartitionAlterations.inherited(add.column(), table, context()), false);
    Set<Long> gained = new HashSet<>(Set.of(table.id()));
    for (TableDescriptor parent : tree) {
      if (!gained.contains(parent.id())) {
        continue;
      }
      for (TableDescriptor child : InheritanceTree.children(change.catalog(), parent)) {
        ColumnDescriptor own = InheritanceTree.column(child, name).orElse(null);
        before.requireOwner(child);
        if (own != null) {
          ParentLikeness.requireColumn(added.withNullable(true), child, own);
          change =
              change.with(
                  new SchemaChange.Notice(
                      "00000",
                      "merging definition of column \"%s\" for child \"%s\""
                          .formatted(name, child.name())));
          continue;
        }
        alterOne(child, passed);
        gained.add(child.id());
        mark(child, it -> it.withColumn(name, true).withNotNull(name, added.rejectsNull()));
        if (added.rejectsNull() && !InheritanceTree.handsDownNotNull(now(table), name)) {
          alterOne(child, new AlterAction.SetNotNull(add.column().name(), false));
        }
      }
    }
    handDown(true);
  }

  /// An heir keeps the column if it has declared it too, or still has it from another parent.
  private void dropColumn(AlterAction.DropColumn drop) {
    String name = last(drop.column());
    if (!InheritanceTree.columnSources(before.catalog(), table, name).isEmpty()) {
      throw invalid("cannot drop inherited column \"" + name + "\"");
    }
    List<TableDescriptor> losing = new ArrayList<>(List.of(table));
    Set<Long> ids = new HashSet<>(Set.of(table.id()));
    for (TableDescriptor heir : heirs()) {
      if (now(heir).inheritance().columns().contains(name)
          && Each.all(
              InheritanceTree.columnSources(before.catalog(), heir, name),
              it -> ids.contains(it.id()))) {
        losing.add(heir);
        ids.add(heir.id());
      }
    }
    // Heirs go first, since their defaults depend on a sequence that goes with the parent's column.
    losing.reversed().forEach(it -> alterOne(it, drop));
    if (only) {
      InheritanceTree.children(change.catalog(), table)
          .forEach(child -> mark(child, it -> it.withColumn(name, false)));
    }
  }

  /// Requires that the column can change in all heirs, none of which has it from elsewhere.
  private void requireOwnColumn(String verb, String column) {
    if (InheritanceTree.column(table, column).isEmpty()) {
      return;
    }

    for (TableDescriptor each : tree) {
      if (hasOutsider(InheritanceTree.columnSources(before.catalog(), each, column))) {
        throw invalid(
            "cannot %s inherited column \"%s\"%s"
                .formatted(
                    verb,
                    column,
                    each.id() != table.id() && verb.equals("alter")
                        ? " of relation \"" + each.name() + "\""
                        : ""));
      }
    }
  }

  private boolean hasOutsider(List<TableDescriptor> sources) {
    return Each.any(sources, it -> !treeIds.contains(it.id()));
  }

  private void dropExpression(AlterAction.DropExpression drop) {
    if (only && tree.size() > 1) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "ALTER TABLE / DROP EXPRESSION must be applied to child tables too");
    }
    if (Each.any(
        tree,
        it ->
            hasOutsider(
                InheritanceTree.columnSources(before.catalog(), it, last(drop.column()))))) {
      throw invalid("cannot drop generation expression from inherited column");
    }
    alterAll(drop);
  }

  private void setNotNull(AlterAction.SetNotNull set) {
    ColumnDescriptor column = DdlContext.column(table, set.column());
    NotNullConstraint present = column.notNull();
    if (!set.notNull()
        && !InheritanceTree.notNullSources(before.catalog(), table, column.name()).isEmpty()) {
      throw inheritedConstraint(requireNonNull(NotNullNames.of(table).get(column.id())));
    }
    if (set.notNull() && !only && present != null && present.noInherit() && !column.nullable()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot change NO INHERIT status of NOT NULL constraint \"%s\" on relation \"%s\""
              .formatted(NotNullNames.of(table).get(column.id()), table.name()));
    }
    alterOne(table, set);
    if (!set.notNull()) {
      handDown(only);
    } else if (present == null && only && tree.size() > 1) {
      store(
          now(table).withColumn(column.id(), it -> it.withNotNull(own -> own.withNoInherit(true))));
    } else {
      if (!column.hasUnvalidatedNotNull()) {
        mark(table, it -> it.withNotNull(column.name(), false));
      }
      handDownOrRefuse("constraint must be validated on child tables too");
    }
  }

  private void addConstraint(AlterAction.AddConstraint add) {
    SqlIdentifier name = add.constraint().name();
    if (add.constraint() instanceof TableConstraint.Check
        && name != null
        && now(table).inheritance().checks().contains(last(name))) {
      declareInherited(add, last(name));
      return;
    }
    alterOne(table, add);
    if (add.constraint() instanceof TableConstraint.NotNull notNull) {
      mark(table, it -> it.withNotNull(last(notNull.column()), false));
    }
    handDownOrRefuse("constraint must be added to child tables too");
  }

  /// A check that the table has only inherited becomes its own as well.
  private void declareInherited(AlterAction.AddConstraint add, String name) {
    TableDescriptor old = now(table);
    CheckConstraint inherited = requireNonNull(InheritedConstraints.check(old, name));
    store(old.withChecks(Each.filter(old.checks(), it -> !it.equals(inherited))));
    alterOne(table, add);
    CheckConstraint own = requireNonNull(InheritedConstraints.check(now(table), name));
    if (!ParentLikeness.isSameCheck(old, inherited, now(table), own, context())) {
      throw ConstraintChanges.duplicate(table, name);
    }
    if (own.noInherit()) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "constraint \"%s\" conflicts with inherited constraint on relation \"%s\""
              .formatted(name, table.name()));
    }
    CheckConstraint both = own.enforced() && !inherited.enforced() ? own : inherited;
    change = change.with(InheritedConstraints.merged(inherited.withValidated(false), own, table));
    if (own.validated() && !both.validated()) {
      var _ = InheritedConstraints.merged(own, inherited, table);
    }
    store(
        now(table)
            .withChecks(Each.map(old.checks(), it -> it.equals(inherited) ? both : it))
            .inheriting(it -> it.withCheck(name, false)));
  }

  private void renameConstraint(AlterAction.RenameConstraint rename) {
    String name = last(rename.constraint());
    String withOnly = "inherited constraint \"" + name + "\" must be renamed in child tables too";
    if (!InheritanceTree.handsDownCheck(table, name)) {
      alterOne(table, rename);
      handDownOrRefuse(withOnly);
      return;
    }
    refuseOnly(withOnly);
    if (Each.any(
        tree, it -> hasOutsider(InheritanceTree.checkSources(before.catalog(), it, name)))) {
      throw invalid("cannot rename inherited constraint \"" + name + "\"");
    }
    alterAll(rename);
    tree.forEach(each -> mark(each, it -> it.withCheckRenamed(name, last(rename.newName()))));
  }

  /// Like [#handDown], but with ONLY it is an error if an heir would have to change.
  private void handDownOrRefuse(String withOnly) {
    if (handDown(true)) {
      refuseOnly(withOnly);
    }
  }

  /// Lets the heirs follow the table's constraints. Returns whether one of them has changed.
  ///
  /// @param keep whether they keep what the table has lost
  private boolean handDown(boolean keep) {
    boolean changed = false;
    for (TableDescriptor parent : tree) {
      for (TableDescriptor child : InheritanceTree.children(change.catalog(), parent)) {
        change =
            change.then(
                InheritedConstraints.follow(child.id(), parent, now(parent), keep, context()));
        if (!now(child).equals(child)) {
          before.requireOwner(child);
          changed = true;
        }
      }
    }
    return changed;
  }

  private List<TableDescriptor> heirs() {
    return only ? List.of() : tree.subList(1, tree.size());
  }

  private void alterAll(AlterAction action) {
    alterOne(table, action);
    heirs().forEach(it -> alterOne(it, action));
  }

  private void alterOne(TableDescriptor one, AlterAction action) {
    before.requireOwner(one);
    change =
        change.then(
            Definitions.resolveChanged(plain.alter(now(one), action, context()), context()));
  }

  private void adoptOrphans() {
    for (TableDescriptor each : tree) {
      change
          .catalog()
          .table(each.id())
          .ifPresent(it -> store(InheritanceTree.withOrphansAdopted(change.catalog(), it)));
    }
  }

  private void mark(TableDescriptor one, UnaryOperator<Inheritance> marks) {
    store(now(one).inheriting(marks));
  }

  private void store(TableDescriptor changed) {
    if (!changed.equals(now(changed))) {
      change = change.then(context().store(changed));
    }
  }

  private TableDescriptor now(TableDescriptor one) {
    return change.catalog().table(one.id()).orElseThrow();
  }

  private DdlContext context() {
    return before.with(change.catalog());
  }

  private void refuseOnly(String message) {
    if (only && tree.size() > 1) {
      throw invalid(message);
    }
  }

  private SqlException inheritedConstraint(String name) {
    return invalid(
        "cannot drop inherited constraint \"%s\" of relation \"%s\"".formatted(name, table.name()));
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_TABLE_DEFINITION, message);
  }
}
