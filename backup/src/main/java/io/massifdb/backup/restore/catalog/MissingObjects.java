package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.restore.catalog.RestoreRequest.Skipped;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Handles references from restored relations to relations that are not restored. It removes them
/// if an option says so, else binds them to existing relations, and else refuses them. Anything
/// that needs a temporary object is removed, as it would be when that object's session ends. But no
/// stored value is lost that way, and no row is revealed.
final class MissingObjects {
  private final CatalogSnapshot source;
  private final RestoreRequest request;
  private final SortedMap<Long, Relation> chosen;
  private final List<String> remarks;

  /// Relations that were left out because of a temporary object.
  private final Set<Long> gone = new TreeSet<>();

  private final Map<Long, Long> bound = new TreeMap<>();

  MissingObjects(
      CatalogSnapshot source,
      RestoreRequest request,
      SortedMap<Long, Relation> chosen,
      List<String> remarks) {
    this.source = source;
    this.request = request;
    this.chosen = chosen;
    this.remarks = remarks;
  }

  /// Returns the entries of [RestoreRequest#live] that the restored relations need.
  Map<Long, Long> settle() {
    // Leaving a view out may leave another without its source.
    for (int before = -1; before != chosen.size(); ) {
      before = chosen.size();
      List.copyOf(chosen.values()).forEach(this::settleView);
      List.copyOf(chosen.values()).forEach(this::settleTemporaryNeeds);
    }
    for (Relation relation : List.copyOf(chosen.values())) {
      chosen.put(
          relation.id(),
          switch (relation) {
            case TableDescriptor table ->
                settleDefinitions(
                    settleForeignKeys(
                        settleParent(
                            settleInheritance(settleRowTypes(settleOwnedSequences(table))))));
            case SequenceDescriptor sequence -> settleOwner(sequence);
            case TypeDescriptor type -> settleDefinitions(requireRowTypes(type));
            case RoutineDescriptor _ -> settleDefinitions(relation);
          });
    }
    return bound;
  }

  /// Whether the relation is restored, or an existing one stands for it.
  ///
  /// @param option the option that asks to leave the reference out instead
  private boolean isAvailable(long id, @Nullable Skipped option) {
    if (chosen.containsKey(id)) {
      return true;
    }
    Long present = request.live().get(id);
    if (present == null || (option != null && request.skipped().contains(option))) {
      return false;
    }
    bound.put(id, present);
    return true;
  }

  private void settleView(Relation relation) {
    if (relation instanceof TableDescriptor view && view.viewSql() != null) {
      long missing = firstMissing(Definition.queryOf(view));
      if (missing != 0) {
        leaveOut(describe(view), missing, Skipped.VIEWS);
        chosen.remove(view.id());
        if (isGone(missing)) {
          gone.add(view.id());
        }
      }
    }
  }

  /// A routine goes as a whole. So does a partitioned table without its key, whose partitions keep
  /// the rows.
  private void settleTemporaryNeeds(Relation relation) {
    Definition.of(relation).stream()
        .filter(it -> relation instanceof RoutineDescriptor || isPartitionKey(it))
        .flatMap(it -> it.references().stream())
        .map(StoredText.Reference::objectId)
        .filter(id -> isGone(id) && !isAvailable(id, null))
        .findFirst()
        .ifPresent(missing -> {
          leaveOut(describe(relation), missing, null);
          chosen.remove(relation.id());
          gone.add(relation.id());
        });
  }

  private static boolean isPartitionKey(Definition definition) {
    return definition.kind() == Definition.Kind.INDEXED
        && definition.owner() instanceof TableDescriptor table
        && table.isPartitioned()
        && table.partitioning().keyColumnIds().contains(definition.number());
  }

  /// A sequence that has outlived its table no longer belongs to a column.
  private TableDescriptor settleOwnedSequences(TableDescriptor table) {
    return table.withColumns(
        Each.map(
            table.columns(),
            it ->
                request.live().containsKey(it.ownedSequenceId())
                        && !chosen.containsKey(it.ownedSequenceId())
                    ? it.withOwnedSequence(0)
                    : it));
  }

  private boolean hasRowType(long tableId) {
    return request.fromHistory() ? isAvailable(tableId, null) : chosen.containsKey(tableId);
  }

  private TypeDescriptor requireRowTypes(TypeDescriptor type) {
    for (long id : type.type().rowTypeTables()) {
      if (!isAvailable(id, null)) {
        throw refusal(describe(type), id, null);
      }
    }
    return type;
  }

  private TableDescriptor settleRowTypes(TableDescriptor table) {
    for (long id : table.rowTypeTables()) {
      if (!hasRowType(id) && !table.withoutRowTypesOf(it -> it == id).equals(table)) {
        remarks.add(
            "columns of "
                + describe(table)
                + " are now of type record: "
                + describe(id)
                + ", whose row type they had, is not restored");
      }
    }
    return table.withoutRowTypesOf(id -> !hasRowType(id));
  }

  /// What a table had from a parent that is not restored becomes its own.
  private TableDescriptor settleInheritance(TableDescriptor table) {
    for (long id : Each.filter(table.inheritance().parentIds(), it -> !chosen.containsKey(it))) {
      remarks.add(
          "%s no longer inherits from %s, which is not restored with it; ALTER TABLE ... INHERIT joins them"
              .formatted(describe(table), describe(id)));
    }
    return InheritanceTree.withOrphansAdopted(
        source,
        table.inheriting(it ->
            it.withParents(Each.filter(it.parentIds(), id -> chosen.containsKey(id)))
                .withChildren(Each.filter(it.childIds(), id -> chosen.containsKey(id)))));
  }

  /// A pending detach is completed, since the restored tables have no users to wait for.
  private TableDescriptor settleParent(TableDescriptor saved) {
    TableDescriptor table =
        saved.partitioning().leaving() == null
            ? saved
            : saved.withPartitioning(saved.partitioning().withLeaving(null));
    if (table.partitioning().isDetachPending()) {
      return table.withPartitioning(table.partitioning().withParent(0));
    }
    if (!table.isPartition() || chosen.containsKey(table.partitioning().parentId())) {
      return table;
    }
    remarks.add(describe(table) + " is no longer a partition: its parent is not restored");
    return table.withPartitioning(table.partitioning().withParent(0));
  }

  private TableDescriptor settleForeignKeys(TableDescriptor table) {
    List<ForeignKey> kept = new ArrayList<>();
    for (ForeignKey key : table.foreignKeys()) {
      if (request.table() != null && !chosen.containsKey(key.referencedTableId())) {
        // Changes of the live table would cascade into a renamed copy, or the copy block them.
        continue;
      }
      if (isAvailable(key.referencedTableId(), Skipped.FOREIGN_KEYS)) {
        kept.add(key);
      } else {
        String what = "foreign key \"" + key.name() + "\" of " + describe(table);
        leaveOut(what, key.referencedTableId(), Skipped.FOREIGN_KEYS);
      }
    }
    return table.withForeignKeys(kept);
  }

  private Relation settleDefinitions(Relation relation) {
    Relation result = relation;
    // Iterates backwards, because checks are identified by position.
    for (Definition definition : Definition.of(relation).reversed()) {
      long missing = firstMissing(definition);
      if (missing != 0) {
        result = without(definition, result, missing);
      }
    }
    return result;
  }

  private Relation without(Definition definition, Relation owner, long missing) {
    int number = definition.number();
    if (owner instanceof TableDescriptor table && definition.kind() == Definition.Kind.DEFAULT) {
      leaveOut(
          "the default of column \"" + table.column(number).name() + "\" of " + describe(table),
          missing,
          optionFor(definition, missing));
      return table.withColumn(number, it -> it.withDefault(null));
    }
    if (owner instanceof TableDescriptor table && definition.kind() == Definition.Kind.CHECK) {
      List<CheckConstraint> checks = new ArrayList<>(table.checks());
      String name = checks.remove(number).name();
      leaveOut("constraint \"" + name + "\" of " + describe(table), missing, null);
      return table.withChecks(checks);
    }
    if (owner instanceof TableDescriptor table && definition.kind() == Definition.Kind.TRIGGER) {
      Trigger trigger = definition.trigger();
      leaveOut("trigger \"" + trigger.name() + "\" of " + describe(table), missing, null);
      return table.withTriggers(table.triggers().without(it -> it.oid() == trigger.oid()));
    }
    if (owner instanceof TableDescriptor table && definition.kind() == Definition.Kind.TTL) {
      leaveOut("the TTL of " + describe(table), missing, null);
      return table.withTtl(null);
    }
    if (!isGone(missing)) {
      throw refusal(describe(owner), missing, null);
    }
    if (owner instanceof TableDescriptor table && definition.isOfPolicy()) {
      return withFalseCondition(definition, table);
    }
    if (owner instanceof TableDescriptor table && definition.kind() == Definition.Kind.GENERATED) {
      if (table.column(number).isComputedOnRead()) {
        // The backup has no values that the column could keep.
        throw refusal(describe(owner), missing, null);
      }
      String name = table.column(number).name();
      leaveOut("the expression of column \"" + name + "\" of " + describe(table), missing, null);
      return table.withColumn(
          number, it -> it.withFilling(ColumnDescriptor.Filling.DEFAULT).withDefault(null));
    }
    if (owner instanceof TableDescriptor table && definition.kind() == Definition.Kind.INDEXED) {
      for (IndexDescriptor index : Each.filter(table.indexes(), it -> it.uses(number))) {
        leaveOut("index \"" + index.name() + "\" of " + describe(table), missing, null);
      }
      return ExpressionColumns.without(
          table.withIndexes(Each.filter(table.indexes(), it -> !it.uses(number))),
          table.column(number));
    }
    // The columns of a domain have copies of its definitions. ALTER DOMAIN removes them all.
    remarks.add(describe(owner) + " refers to a temporary object, which is not restored");
    return owner;
  }

  /// The policy stays, because a table could reveal more rows without it.
  private TableDescriptor withFalseCondition(Definition condition, TableDescriptor table) {
    RowSecurity security = table.properties().security();
    Policy policy = security.policies().get(condition.number());
    boolean using = condition.kind() == Definition.Kind.POLICY_USING;
    remarks.add(
        "%s of policy \"%s\" of %s is now false: it needs a temporary object"
            .formatted(using ? "USING" : "WITH CHECK", policy.name(), describe(table)));
    String never = StoredText.resolved("false");
    return security.with(using ? policy.withUsing(never) : policy.withCheck(never)).on(table);
  }

  private SequenceDescriptor settleOwner(SequenceDescriptor sequence) {
    if (sequence.ownerTableId() == 0
        || isAvailable(sequence.ownerTableId(), Skipped.SEQUENCE_OWNERS)) {
      return sequence;
    }
    String what = "OWNED BY of " + describe(sequence);
    leaveOut(what, sequence.ownerTableId(), Skipped.SEQUENCE_OWNERS);
    return sequence.ownedBy(0, 0);
  }

  /// Returns the id of the first referenced object that is not available, or 0 if there is none.
  private long firstMissing(Definition definition) {
    return definition.references().stream()
        .mapToLong(StoredText.Reference::objectId)
        .filter(id -> !isAvailable(id, optionFor(definition, id)))
        .findFirst()
        .orElse(0);
  }

  private @Nullable Skipped optionFor(Definition definition, long missing) {
    return switch (definition.kind()) {
      case QUERY -> definition.isBody() ? null : Skipped.VIEWS;
      case DEFAULT ->
          source.relation(missing).orElse(null) instanceof SequenceDescriptor
              ? Skipped.SEQUENCES
              : null;
      default -> null;
    };
  }

  private boolean isGone(long id) {
    return gone.contains(id)
        || source
            .relation(id)
            .filter(it -> !Selection.isTemporary(it.schemaId(), source))
            .isEmpty();
  }

  private void leaveOut(String what, long missing, @Nullable Skipped option) {
    if (isGone(missing)) {
      remarks.add(what + " is left out: it needs a temporary object");
    } else if (option != null && request.skipped().contains(option)) {
      remarks.add(what + " is left out: it needs " + describe(missing));
    } else {
      throw refusal(what, missing, option);
    }
  }

  private SqlException refusal(String what, long missing, @Nullable Skipped option) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT,
        what + " needs " + describe(missing) + ", which is not restored",
        null,
        option == null ? "Restore both." : "Restore both, or use WITH " + option.option() + ".");
  }

  private String describe(long id) {
    return describe(source.relation(id).orElseThrow());
  }

  private String describe(Relation relation) {
    return Selection.describe(relation, source);
  }
}
