package io.massifdb.backup.restore.catalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Dependent;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The smallest thing that CASCADE removes from a relation, or the relation itself.
///
/// @param identity what a rename leaves as it is: an id, or the text of a check
record Part(Kind kind, Object identity, String name) {
  static final Part WHOLE = new Part(Kind.WHOLE, 0, "");

  enum Kind {
    WHOLE(""),
    COLUMN("column"),
    DEFAULT("the default of column"),
    CHECK("constraint"),
    FOREIGN_KEY("foreign key"),
    INDEX("index"),
    STATISTICS("statistics object"),
    TRIGGER("trigger"),
    TTL("parameter"),
    POLICY("policy"),
    RESTRICTIVE_POLICY("restrictive policy");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /// The parts of a relation, each with the relations and columns that it needs. The edges of the
  /// [DependencyGraph] are joined by those that descriptors hold as fields, which DROP follows too.
  static Map<Part, Set<Referenced.OfRelation>> of(Relation relation, CatalogSnapshot catalog) {
    Needs needs = new Needs();
    var _ = needs.of(WHOLE);
    for (DependencyGraph.Edge edge : new DependencyGraph(catalog).edges(relation)) {
      for (Part part : at(edge.from())) {
        if (edge.to() instanceof Referenced.OfRelation target) {
          needs.of(part).add(target);
        }
      }
    }
    if (relation instanceof SequenceDescriptor it && it.ownerTableId() != 0) {
      needs.add(WHOLE, it.ownerTableId(), List.of(it.ownerColumnId()));
    }
    if (relation instanceof TableDescriptor table) {
      addFields(table, catalog, needs);
    }
    return needs.byPart;
  }

  private static void addFields(TableDescriptor table, CatalogSnapshot catalog, Needs needs) {
    table.visibleColumns().forEach(it -> needs.of(of(it)));
    table.indexes().forEach(it -> needs.add(of(it), table.id(), it.columnIds()));
    table.indexes().forEach(it -> needs.add(of(it), table.id(), it.storedColumnIds()));
    table.primaryKey().ifPresent(it -> needs.add(of(it), table.id(), it.columnIds()));
    for (StatisticsObject it : table.declarations().statistics()) {
      needs.add(new Part(Kind.STATISTICS, it.number(), it.name()), table.id(), it.columnIds());
    }
    for (ForeignKey key : table.foreignKeys()) {
      Part part = new Part(Kind.FOREIGN_KEY, key.oid(), key.name());
      needs.add(part, table.id(), key.columnIds());
      needs.add(part, key.referencedTableId(), key.referencedColumnIds());
      // A key applies to the rows of all partitions, on both of its sides.
      for (TableDescriptor side :
          List.of(table, catalog.table(key.referencedTableId()).orElse(table))) {
        PartitionTree.subtree(catalog, side).forEach(it -> needs.add(part, it.id(), List.of(0)));
      }
    }
  }

  private static List<Part> at(Dependent dependent) {
    return switch (dependent) {
      case Dependent.Whole _ -> List.of(WHOLE);
      case Dependent.OfIndex it -> List.of(of(it.index()));
      case Dependent.OfColumn it -> List.of(it.table().viewSql() == null ? of(it.column()) : WHOLE);
      case Dependent.OfDefinition it -> at(it.definition());
    };
  }

  private static List<Part> at(Definition definition) {
    int number = definition.number();
    return switch (definition.kind()) {
      case QUERY, PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT -> List.of(WHOLE);
      case DEFAULT ->
          List.of(new Part(Kind.DEFAULT, number, table(definition).column(number).name()));
      case GENERATED -> List.of(of(table(definition).column(number)));
      case INDEXED ->
          Each.map(Each.filter(table(definition).indexes(), it -> it.uses(number)), Part::of);
      case CHECK -> {
        CheckConstraint check = table(definition).checks().get(number);
        yield List.of(new Part(Kind.CHECK, definition.text(), check.name()));
      }
      case DOMAIN_CHECK -> {
        TypeDescriptor type = (TypeDescriptor) definition.owner();
        String name = requireNonNull(type.type().domain()).checks().get(number).name();
        yield List.of(new Part(Kind.CHECK, definition.text(), name));
      }
      case TTL -> List.of(new Part(Kind.TTL, 0, RowTtl.EXPRESSION));
      case TRIGGER ->
          List.of(new Part(Kind.TRIGGER, definition.trigger().oid(), definition.trigger().name()));
      case POLICY_USING, POLICY_CHECK -> {
        Policy policy = definition.policy();
        Kind kind = policy.permissive() ? Kind.POLICY : Kind.RESTRICTIVE_POLICY;
        yield List.of(new Part(kind, policy.id(), policy.name()));
      }
    };
  }

  private static TableDescriptor table(Definition definition) {
    return (TableDescriptor) definition.owner();
  }

  private static Part of(ColumnDescriptor column) {
    return new Part(Kind.COLUMN, column.id(), column.name());
  }

  private static Part of(IndexDescriptor index) {
    return new Part(Kind.INDEX, index.oid(), index.name());
  }

  /// Whether the other part is this one, renamed or made again.
  boolean matches(Part other) {
    return kind == other.kind && (identity.equals(other.identity) || name.equals(other.name));
  }

  String describe(Relation owner, CatalogSnapshot catalog) {
    String whole = Selection.describe(owner, catalog);
    return kind == Kind.WHOLE ? whole : "%s \"%s\" of %s".formatted(kind.words, name, whole);
  }

  private static final class Needs {
    private final Map<Part, Set<Referenced.OfRelation>> byPart = new LinkedHashMap<>();

    Set<Referenced.OfRelation> of(Part part) {
      return byPart.computeIfAbsent(part, _ -> new LinkedHashSet<>());
    }

    void add(Part part, long relationId, List<Integer> columnIds) {
      columnIds.forEach(id -> of(part).add(new Referenced.OfRelation(relationId, id)));
    }
  }
}
