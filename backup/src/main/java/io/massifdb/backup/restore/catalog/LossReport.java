package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.type.CastDefinitions;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Names what depended on restored tables at the restored moment, and is absent or no longer uses
/// them. It follows the edges that DROP ... CASCADE follows ([Part#of]), and looks each dependent
/// up in the catalog that the restore leaves. So it need not know what was dropped, or what the
/// restore has brought back.
public final class LossReport {
  private final Selection selection;
  private final IdMap ids;
  private final CatalogSnapshot then;
  private final CatalogSnapshot after;
  private final boolean sameCluster;

  /// The parts of other relations, by the id of a relation that they need.
  private final Map<Long, List<Use>> uses = new HashMap<>();

  private final Map<Long, Map<Part, Set<Referenced.OfRelation>>> presentParts = new HashMap<>();
  private final Map<Owned, String> lost = new LinkedHashMap<>();

  private final Map<Owned, ReturningPolicies.Lost> restrictions = new LinkedHashMap<>();

  /// Restored and lost objects whose dependents are yet to be looked up.
  private final Deque<Referenced.OfRelation> open = new ArrayDeque<>();

  private record Owned(long ownerId, Part part) {}

  private record Use(Relation owner, Part part, int columnId) {}

  /// @param then the whole catalog of the moment
  /// @param after the catalog with everything that the restore brings back
  /// @param sameCluster whether the two catalogs share their ids
  public LossReport(
      Selection selection,
      IdMap ids,
      CatalogSnapshot then,
      CatalogSnapshot after,
      boolean sameCluster) {
    this.selection = selection;
    this.ids = ids;
    this.then = then;
    this.after = after;
    this.sameCluster = sameCluster;
  }

  /// Returns a warning for each loss. Call it once.
  ///
  /// @param refilled the ids of truncated tables that get their rows back
  /// @param obstacles by the oid of a foreign key, why it could not come back
  public List<String> lines(Collection<Long> refilled, Map<Long, String> obstacles) {
    if (!selection.request().isOfTables()) {
      return List.of(); // nothing depends on an object of another database
    }
    Set<Long> restored = new TreeSet<>(refilled);
    selection.chosen().relations().stream()
        .map(Relation::id)
        .filter(this::isCopied)
        .forEach(restored::add);
    List<Relation> roots = Each.map(restored, id -> then.relation(id).orElseThrow());
    index(Set.copyOf(Each.map(roots, Relation::databaseId)));
    roots.forEach(it -> open.add(new Referenced.OfRelation(it.id(), 0)));
    Set<String> lines = new LinkedHashSet<>();
    droppedSchemas().forEach(it -> addMembers(it, lines));
    while (!open.isEmpty()) {
      Referenced.OfRelation cause = open.remove();
      // TRUNCATE takes no policy along, and a copy beside the original changes no other table.
      follow(cause, obstacles, selection.request().isInPlace() && !refilled.contains(cause.id()));
    }
    lost.keySet().removeAll(restrictions.keySet());
    lost.forEach((it, line) -> {
      if (it.part().equals(Part.WHOLE) || !isGone(it.ownerId())) {
        lines.add(line);
      }
    });
    for (Relation root : roots) {
      if (root instanceof TableDescriptor table && isCopied(table.id())) {
        addInheritedKeys(table, lines);
        addPublications(table, lines);
      } else if (root instanceof TypeDescriptor type) {
        addCasts(type, lines);
      }
    }
    if (sameCluster) {
      addTruncated(roots, restored, lines);
    }
    return List.copyOf(lines);
  }

  /// The restrictive policies that existing tables have lost. Call it after [#lines], which leaves
  /// them out because they must come back.
  public ReturningPolicies restrictions() {
    return new ReturningPolicies(List.copyOf(restrictions.values()), ids, then, sameCluster);
  }

  private boolean isCopied(long id) {
    return selection.chosen().relation(id).isPresent() && !ids.exists(id);
  }

  private boolean isGone(long id) {
    return lost.containsKey(new Owned(id, Part.WHOLE))
        && counterpart(then.relation(id).orElseThrow()).isEmpty();
  }

  /// An unchanged relation has lost nothing, so its definitions need not be bound. What a restored
  /// one lacks is among the remarks of the [Selection].
  private void index(Set<Long> databaseIds) {
    for (Relation relation : then.relations()) {
      Work.checkpoint();
      if (databaseIds.contains(relation.databaseId())
          && !isCopied(relation.id())
          && !Selection.isTemporary(relation.schemaId(), then)
          && !(sameCluster && after.relation(relation.id()).filter(relation::equals).isPresent())) {
        Part.of(relation, then)
            .forEach((part, needs) ->
                needs.forEach(need ->
                    uses.computeIfAbsent(need.id(), _ -> new ArrayList<>())
                        .add(new Use(relation, part, need.columnId()))));
      }
    }
  }

  private void follow(
      Referenced.OfRelation cause, Map<Long, String> obstacles, boolean returnsPolicies) {
    Relation needed = then.relation(cause.id()).orElseThrow();
    for (Use use : uses.getOrDefault(cause.id(), List.of())) {
      Owned owned = new Owned(use.owner().id(), use.part());
      boolean concerned =
          cause.columnId() == 0
              ? owned.ownerId() != cause.id()
              : use.columnId() == cause.columnId();
      if (concerned && returnsPolicies && use.part().kind() == Part.Kind.RESTRICTIVE_POLICY) {
        noteRestriction(owned, (TableDescriptor) use.owner());
      }
      if (!concerned || lost.containsKey(owned)) {
        continue;
      }
      Set<Referenced.OfRelation> present = presentNeeds(use).orElse(null);
      if (present != null && Each.any(present, it -> standsFor(it.id(), needed))) {
        continue;
      }
      lost.put(owned, line(use, needed, cause.columnId(), present != null, obstacles));
      if (use.part().kind() == Part.Kind.WHOLE && present == null) {
        open.add(new Referenced.OfRelation(owned.ownerId(), 0));
      } else if (use.part().kind() == Part.Kind.COLUMN) {
        open.add(new Referenced.OfRelation(owned.ownerId(), (Integer) use.part().identity()));
      }
    }
  }

  private void noteRestriction(Owned owned, TableDescriptor old) {
    Policy policy = old.properties().security().policy(owned.part().name()).orElseThrow();
    if (counterpart(old).orElse(null) instanceof TableDescriptor table
        && ReturningPolicies.lacks(table, policy)) {
      restrictions.put(owned, new ReturningPolicies.Lost(old, policy, table.id()));
    }
  }

  private String line(
      Use use, Relation needed, int columnId, boolean exists, Map<Long, String> obstacles) {
    if (use.owner() instanceof TableDescriptor table
        && use.part().kind() == Part.Kind.FOREIGN_KEY) {
      ForeignKey key =
          Each.filter(table.foreignKeys(), it -> use.part().identity().equals(it.oid())).getFirst();
      return leftOut(table, key, obstacles.getOrDefault(key.oid(), "its table is not restored"));
    }
    String column =
        needed instanceof TableDescriptor table && columnId != 0
            ? "column \"" + table.column(columnId).name() + "\" of "
            : "";
    return (exists
            ? "%s was changed since, and no longer uses %s"
            : "%s used %s, and is not restored")
        .formatted(use.part().describe(use.owner(), then), column + describe(needed));
  }

  private String leftOut(TableDescriptor table, ForeignKey key, String reason) {
    return Selection.describe(table, key, then) + " is left out: " + reason;
  }

  /// What the part needs now; empty if it is gone.
  private Optional<Set<Referenced.OfRelation>> presentNeeds(Use use) {
    return counterpart(use.owner()).stream()
        .map(owner -> presentParts.computeIfAbsent(owner.id(), _ -> Part.of(owner, after)))
        .flatMap(parts -> parts.entrySet().stream())
        .filter(it -> it.getKey().matches(use.part()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /// A dependent of the original beside which a copy stands has lost nothing.
  private boolean standsFor(long presentId, Relation old) {
    return (isCopied(old.id()) && presentId == ids.id(old.id()))
        || counterpart(old).filter(it -> it.id() == presentId).isPresent();
  }

  /// The same object, or else one of its name and kind.
  private Optional<Relation> counterpart(Relation old) {
    Optional<Relation> same = after.relation(old.id()).filter(_ -> sameCluster);
    if (same.isPresent()) {
      return same;
    }
    long databaseId = ids.exists(old.databaseId()) ? ids.id(old.databaseId()) : old.databaseId();
    String schema =
        after
            .schema(old.schemaId())
            .filter(_ -> sameCluster)
            .or(() -> then.schema(old.schemaId()))
            .orElseThrow()
            .name();
    if (old instanceof RoutineDescriptor routine) {
      return after.routines(databaseId, schema, old.name()).stream()
          .filter(it -> it.signature().equals(routine.signature()))
          .map(Relation.class::cast)
          .findFirst();
    }
    return after
        .relation(databaseId, schema, old.name())
        .filter(it -> it.kindName().equals(old.kindName()));
  }

  /// The schemas that were dropped since, and that the restore creates again.
  private List<SchemaDescriptor> droppedSchemas() {
    return Each.filter(
        selection.chosen().schemas(),
        it -> sameCluster && !ids.exists(it.id()) && after.schema(it.id()).isEmpty());
  }

  private void addMembers(SchemaDescriptor schema, Set<String> lines) {
    String form = "%s was in schema \"%s\", and is not restored";
    List<Relation> members = new ArrayList<>(then.relationsIn(schema.id()));
    members.addAll(then.routinesIn(schema.id()));
    for (Relation member : Each.filter(members, it -> !isCopied(it.id()))) {
      if (counterpart(member).isEmpty()) {
        lost.put(
            new Owned(member.id(), Part.WHOLE), form.formatted(describe(member), schema.name()));
        open.add(new Referenced.OfRelation(member.id(), 0));
      }
    }
    then.schema(schema.id()).orElseThrow().collations().stream()
        .filter(it -> !Each.any(schema.collations(), kept -> kept.name().equals(it.name())))
        .forEach(it -> lines.add(form.formatted("collation \"" + it.name() + "\"", schema.name())));
    DatabaseDescriptor database = then.database(schema.databaseId()).orElseThrow();
    if (Each.any(database.defaultPrivileges(), it -> it.schemaId() == schema.id())) {
      lines.add("the default privileges in schema \"" + schema.name() + "\" are not restored");
    }
    for (Publication it : Each.filter(database.publications(), it -> it.listsSchema(schema.id()))) {
      lines.add(
          "publication \"%s\" does not list the restored schema \"%s\""
              .formatted(it.name(), schema.name()));
    }
  }

  /// A partition that comes back as a table of its own loses the keys of its ancestors.
  private void addInheritedKeys(TableDescriptor old, Set<String> lines) {
    if (!copyOf(old).isPartition()) {
      for (TableDescriptor ancestor : PartitionTree.ancestors(then, old)) {
        ancestor
            .foreignKeys()
            .forEach(key -> lines.add(leftOut(ancestor, key, "its table is not restored")));
      }
    }
  }

  private TableDescriptor copyOf(TableDescriptor old) {
    return after.table(ids.id(old.id())).orElseThrow();
  }

  private void addPublications(TableDescriptor old, Set<String> lines) {
    TableDescriptor copy = copyOf(old);
    for (Publication it : then.database(old.databaseId()).orElseThrow().publications()) {
      if (old.properties().replication().membership(it.id()).isPresent()
          && copy.properties().replication().membership(it.id()).isEmpty()) {
        lines.add(
            "publication \"%s\" does not list the restored table \"%s\""
                .formatted(it.name(), copy.name()));
      }
    }
  }

  private void addCasts(TypeDescriptor type, Set<String> lines) {
    for (UserCasts.UserCast cast : CastDefinitions.of(type, then)) {
      lines.add(
          "the cast %s %s is not restored"
              .formatted(cast.source() == type.id() ? "from" : "to", describe(type)));
    }
  }

  /// TRUNCATE ... CASCADE follows the foreign keys, and takes rows instead of definitions.
  private void addTruncated(List<Relation> roots, Set<Long> restored, Set<String> lines) {
    Deque<TableDescriptor> emptied = new ArrayDeque<>();
    roots.forEach(it -> then.table(it.id()).ifPresent(emptied::add));
    Set<Long> seen = new HashSet<>();
    while (!emptied.isEmpty()) {
      for (TableDescriptor parent : PartitionTree.lineage(then, emptied.remove())) {
        List<TableDescriptor> children =
            Each.filter(then.referencing(parent.id()), it -> seen.add(it.id()));
        children.stream()
            .flatMap(it -> PartitionTree.leaves(then, it).stream())
            .filter(it -> !restored.contains(it.id()) && isTruncated(it))
            .forEach(it -> {
              lines.add(
                  "the rows of %s are not restored: it refers to %s, and was truncated since"
                      .formatted(describe(it), describe(parent)));
              emptied.add(it);
            });
      }
    }
  }

  private boolean isTruncated(TableDescriptor old) {
    return after
        .table(old.id())
        .filter(it -> it.rewrites().isTruncatedSince(old.rewrites()))
        .isPresent();
  }

  private String describe(Relation relation) {
    return Selection.describe(relation, then);
  }
}
