package io.massifdb.ddl.cascade;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.ddl.type.Domains;
import io.massifdb.ddl.type.TableRowTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Dependent;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Drops a relation together with what depends on it: definitions that refer to it, and sequences
/// that it owns.
public final class Dependencies {
  private Dependencies() {}

  public static CatalogSnapshot withoutRelation(
      Relation relation, boolean cascade, DdlContext context) {
    return withoutRelation(relation, cascade, Set.of(), context);
  }

  /// @param leaving the relations that the same statement drops, whose dependencies do not block
  ///   this drop
  public static CatalogSnapshot withoutRelation(
      Relation relation, boolean cascade, Set<Long> leaving, DdlContext context) {
    if (relation instanceof TypeDescriptor type) {
      return TypeDrops.withoutType(type, cascade, context).catalog();
    }
    CatalogSnapshot catalog = context.catalog();
    List<Relation> gone = withParts(relation, catalog);
    List<TableDescriptor> tables = tree(relation, catalog);
    if (!cascade) {
      requireNoDependents(gone, leaving, catalog);
    }
    if (relation instanceof TableDescriptor table) {
      catalog = withoutHeirs(table.id(), leaving, context);
    }
    for (TableDescriptor table : tables) {
      catalog = TypeDrops.withoutColumnsOf(table, leaving, context.with(catalog));
    }
    if (relation instanceof TableDescriptor table) {
      for (TableDescriptor each : referencedThrough(gone, catalog)) {
        catalog = withoutReferencesTo(each, 0, catalog);
      }
      catalog = PartitionUpkeep.unlinked(table, catalog);
    } else if (relation instanceof SequenceDescriptor sequence) {
      catalog = withoutOwned(sequence, catalog);
    }
    // The relations are removed first, so that the search ends even if views read each other.
    for (Relation each : gone) {
      catalog = FunctionUsers.without(each, catalog).withoutRelation(each.id());
    }
    for (Relation each : gone) {
      catalog = without(each.id(), 0, context.with(catalog));
    }
    return catalog;
  }

  /// Drops the table's children, and removes it from the lists of its parents.
  private static CatalogSnapshot withoutHeirs(long tableId, Set<Long> leaving, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (long id :
        catalog.table(tableId).map(it -> it.inheritance().childIds()).orElse(List.of())) {
      TableDescriptor child = catalog.table(id).orElse(null);
      if (child != null) {
        catalog = withoutRelation(child, true, leaving, context.with(catalog));
      }
    }
    TableDescriptor table = catalog.table(tableId).orElse(null);
    if (table != null) {
      for (TableDescriptor parent : InheritanceTree.parents(catalog, table)) {
        catalog = InheritanceTree.listing(catalog, parent, tableId, false);
      }
    }
    return catalog;
  }

  private static List<TableDescriptor> tree(Relation relation, CatalogSnapshot catalog) {
    return relation instanceof TableDescriptor table
        ? PartitionTree.subtreeWithLeaving(catalog, table)
        : List.of();
  }

  private static List<Relation> withParts(Relation relation, CatalogSnapshot catalog) {
    List<Relation> all = new ArrayList<>(List.of(relation));
    all.addAll(catalog.ownedSequences(relation.id()));
    for (TableDescriptor partition : tree(relation, catalog).stream().skip(1).toList()) {
      all.add(partition);
      all.addAll(catalog.ownedSequences(partition.id()));
    }
    return all;
  }

  /// Checks RESTRICT for all relations of a statement before any is dropped. Dropping one may
  /// remove another, and so hide that one's dependents.
  public static void requireNoOtherDependents(Set<Long> leaving, CatalogSnapshot catalog) {
    for (long id : leaving) {
      catalog
          .relation(id)
          .ifPresent(it -> requireNoDependents(withParts(it, catalog), leaving, catalog));
    }
  }

  /// @param gone a relation, followed by its partitions and the sequences that they own
  private static void requireNoDependents(
      List<Relation> gone, Set<Long> leaving, CatalogSnapshot catalog) {
    Relation relation = gone.getFirst();
    Set<Long> all = new TreeSet<>(leaving);
    gone.forEach(it -> all.add(it.id()));
    for (TableDescriptor table : referencedThrough(gone, catalog)) {
      requireNoReferences(relation, table, all, catalog);
    }
    List<String> lines = new ArrayList<>();
    for (Relation each : gone) {
      List<Definition> dependents =
          catalog.dependents(each.id()).stream()
              .filter(it -> !all.contains(it.owner().id()))
              .filter(it -> !goesAlong(it, each))
              .toList();
      lines.addAll(Dependents.lines(dependents, Dependents.describe(each)));
      FunctionUsers.of(each, catalog)
          .forEach(it -> lines.add(it + " depends on " + Dependents.describe(each)));
      if (each instanceof TableDescriptor table) {
        lines.addAll(TableRowTypes.dependents(table, all, catalog));
        InheritanceTree.children(catalog, table).stream()
            .filter(it -> !all.contains(it.id()))
            .forEach(it ->
                lines.add(Dependents.describe(it) + " depends on " + Dependents.describe(table)));
      }
    }
    if (!lines.isEmpty()) {
      throw Dependents.refusal(Dependents.describe(relation), lines);
    }
  }

  /// A constraint trigger is dropped with the table of its FROM.
  private static boolean goesAlong(Definition definition, Relation dropped) {
    Trigger.Constraint constraint =
        definition.kind() == Definition.Kind.TRIGGER ? definition.trigger().constraint() : null;
    return constraint != null && constraint.referencedTableId() == dropped.id();
  }

  /// Returns the tables through which foreign keys may refer to the dropped rows: the dropped
  /// tables and their partitioned ancestors.
  private static List<TableDescriptor> referencedThrough(
      List<Relation> gone, CatalogSnapshot catalog) {
    List<TableDescriptor> tables = new ArrayList<>();
    for (Relation each : gone) {
      if (each instanceof TableDescriptor table) {
        tables.addAll(tables.isEmpty() ? PartitionTree.lineage(catalog, table) : List.of(table));
      }
    }
    return tables;
  }

  /// The sequence of an identity column cannot be dropped, even with CASCADE.
  public static void requireNoIdentity(SequenceDescriptor sequence, CatalogSnapshot catalog) {
    TableDescriptor table = catalog.table(sequence.ownerTableId()).orElse(null);
    ColumnDescriptor owner =
        table == null ? null : table.findColumn(sequence.ownerColumnId()).orElse(null);
    if (table != null
        && owner != null
        && owner.filling().isIdentity()
        && owner.ownedSequenceId() == sequence.id()) {
      String column = "column %s of table %s".formatted(owner.name(), table.name());
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop sequence " + sequence.name() + " because " + column + " requires it",
          null,
          "You can drop " + column + " instead.");
    }
  }

  /// @param table the dropped table, or an ancestor or partition of it
  private static void requireNoReferences(
      Relation dropped, TableDescriptor table, Set<Long> leaving, CatalogSnapshot catalog) {
    for (TableDescriptor child : catalog.referencing(table.id())) {
      for (ForeignKey key : child.foreignKeys()) {
        boolean others = child.id() != table.id() && !leaving.contains(child.id());
        if (key.referencedTableId() == table.id() && others) {
          throw new SqlException(
              SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
              "cannot drop table " + dropped.name() + " because other objects depend on it",
              "constraint %s on table %s depends on table %s"
                  .formatted(key.name(), child.name(), table.name()),
              "Use DROP ... CASCADE to drop the dependent objects too.");
        }
      }
    }
  }

  /// Removes the foreign keys that refer to the table.
  ///
  /// @param columnId restricts this to keys that refer to one column; 0 for all
  public static CatalogSnapshot withoutReferencesTo(
      TableDescriptor table, int columnId, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (TableDescriptor child : catalog.referencing(table.id())) {
      List<ForeignKey> kept =
          child.foreignKeys().stream()
              .filter(key ->
                  key.referencedTableId() != table.id()
                      || (columnId != 0 && !key.referencedColumnIds().contains(columnId)))
              .toList();
      if (kept.size() < child.foreignKeys().size()) {
        result = result.with(child.withForeignKeys(kept).withVersion(child.version() + 1));
      }
    }
    return result;
  }

  /// Clears the reference to the sequence in the column that owns it.
  private static CatalogSnapshot withoutOwned(
      SequenceDescriptor sequence, CatalogSnapshot catalog) {
    return catalog
        .table(sequence.ownerTableId())
        .filter(owner ->
            owner
                .findColumn(sequence.ownerColumnId())
                .filter(column -> column.ownedSequenceId() == sequence.id())
                .isPresent())
        .map(owner ->
            catalog.with(
                owner
                    .withColumn(sequence.ownerColumnId(), column -> column.withOwnedSequence(0))
                    .withVersion(owner.version() + 1)))
        .orElse(catalog);
  }

  /// Drops the definitions that refer to an object, and whatever cannot exist without them.
  ///
  /// @param columnId restricts this to users of one column; 0 for all
  public static CatalogSnapshot without(long objectId, int columnId, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (Definition found : context.catalog().dependents(objectId)) {
      // Removing one may have removed or renumbered others.
      Definition present =
          catalog.relation(found.owner().id()).stream()
              .flatMap(owner -> Definition.of(owner).stream())
              .filter(it -> it.dependsOn(objectId, columnId))
              .findFirst()
              .orElse(null);
      if (present != null) {
        catalog = without(present, context.with(catalog));
      }
    }
    return catalog;
  }

  /// Drops the parts of one relation that depend on a dropped object.
  public static CatalogSnapshot withoutPartsOf(
      long relationId, Predicate<Referenced> dropped, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    while (true) {
      Work.checkpoint();
      // Removing one may have removed or renumbered others.
      DependencyGraph graph = new DependencyGraph(catalog);
      List<Dependent> left =
          catalog.relation(relationId).map(it -> graph.dependents(it, dropped)).orElse(List.of());
      if (left.isEmpty()) {
        return catalog;
      }
      catalog = without(left.getFirst(), context.with(catalog));
    }
  }

  private static CatalogSnapshot without(Dependent dependent, DdlContext context) {
    return switch (dependent) {
      case Dependent.OfDefinition it -> without(it.definition(), context);
      case Dependent.OfColumn it ->
          it.table().kind() == TableDescriptor.Kind.TABLE
              ? ColumnDrops.withoutColumn(it.table(), it.column().id(), context).catalog()
              : withoutRelation(it.table(), true, context);
      case Dependent.OfIndex it ->
          context
              .store(ExpressionColumns.withoutUnused(it.table().withoutIndex(it.index().id())))
              .catalog();
      case Dependent.Whole it -> withoutRelation(it.relation(), true, context);
    };
  }

  public static CatalogSnapshot without(Definition definition, DdlContext context) {
    Relation owner = definition.owner();
    int number = definition.number();
    return switch (definition.kind()) {
      case QUERY, PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT ->
          withoutRelation(owner, true, context);
      case DOMAIN_CHECK -> Domains.withoutCheck((TypeDescriptor) owner, number, context).catalog();
      case DEFAULT ->
          context
              .store(((TableDescriptor) owner).withColumn(number, it -> it.withDefault(null)))
              .catalog();
      case TRIGGER ->
          Triggers.without((TableDescriptor) owner, definition.trigger(), context).catalog();
      case GENERATED, INDEXED ->
          ColumnDrops.withoutColumn((TableDescriptor) owner, number, context).catalog();
      case POLICY_USING, POLICY_CHECK ->
          context.store(Policies.without(definition.policy(), (TableDescriptor) owner)).catalog();
      case TTL -> context.store(((TableDescriptor) owner).withTtl(null)).catalog();
      case CHECK -> {
        TableDescriptor table = (TableDescriptor) owner;
        List<CheckConstraint> checks = new ArrayList<>(table.checks());
        checks.remove(number);
        yield context.store(table.withChecks(checks)).catalog();
      }
    };
  }
}
