package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DefinedConfiguration;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.search.DictionaryTemplate;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The dependencies among the objects of one catalog: the current one, a past one or a backup's.
/// Edges come from the fields of descriptors and from what the binder resolves in definitions.
/// [CatalogSnapshot#dependents] is the index of the edges from definitions to relations.
public record DependencyGraph(CatalogSnapshot catalog) {
  /// One dependency.
  public record Edge(Dependent from, Referenced to) {}

  /// All edges that start in a relation: those of its columns first, then of its other parts.
  public List<Edge> edges(Relation relation) {
    List<Edge> edges = new ArrayList<>();
    switch (relation) {
      case TableDescriptor table -> {
        for (ColumnDescriptor column : table.visibleColumns()) {
          add(edges, new Dependent.OfColumn(table, column), ofType(column.type()));
        }
        table.indexes().forEach(it -> add(edges, new Dependent.OfIndex(table, it), ofClasses(it)));
      }
      case TypeDescriptor type -> add(edges, new Dependent.Whole(type), ofParts(type.type()));
      case RoutineDescriptor routine ->
          add(edges, new Dependent.Whole(routine), ofSignature(routine));
      case SequenceDescriptor _ -> {}
    }
    BoundReferences.forEach(
        relation,
        catalog,
        (definition, found) -> add(edges, new Dependent.OfDefinition(definition), found));
    return edges;
  }

  /// The parts of a relation that depend on an object which passes the test.
  public List<Dependent> dependents(Relation relation, Predicate<Referenced> test) {
    return edges(relation).stream().filter(it -> test.test(it.to())).map(Edge::from).toList();
  }

  /// Everything that these relations depend on directly.
  public Set<Referenced> referencedBy(Collection<? extends Relation> relations) {
    Set<Referenced> all = new LinkedHashSet<>();
    relations.forEach(relation -> edges(relation).forEach(it -> all.add(it.to())));
    return all;
  }

  /// The dictionaries of a configuration, or the template of a dictionary.
  public static List<Referenced> referencedBy(SearchObject object, Installations installed) {
    return switch (object) {
      case DefinedDictionary it ->
          it.template() == DictionaryTemplate.UNACCENT
              ? List.of(new Referenced.OfExtension(Extension.UNACCENT))
              : List.of();
      case DefinedConfiguration it ->
          Stream.concat(
                  Stream.of(Configurations.UNACCENT.oid()),
                  installed.searchObjects().stream().map(SearchObject::oid))
              .filter(oid -> it.configuration().uses(dictionary -> dictionary.oid() == oid))
              .<Referenced>map(Referenced.OfSearchObject::new)
              .toList();
    };
  }

  private static void add(List<Edge> edges, Dependent from, Collection<Referenced> targets) {
    targets.forEach(it -> edges.add(new Edge(from, it)));
  }

  private static Set<Referenced> ofClasses(IndexDescriptor index) {
    Set<Referenced> found = new LinkedHashSet<>();
    IndexMethod method = index.method();
    for (int i = 0; method != null && i < method.classes().size(); i++) {
      OperatorClass each = method.operatorClass(i);
      if (each != null && Extension.named(each.extension()) != null) {
        found.add(new Referenced.OfOperatorClass(each));
      }
    }
    return found;
  }

  /// The users' types of a signature are among the references of the routine's definitions.
  private static Set<Referenced> ofSignature(RoutineDescriptor routine) {
    Set<Referenced> found = ofType(routine.result());
    routine.parameters().forEach(it -> found.addAll(ofType(it.type())));
    AggregateParts aggregate = routine.body().aggregate();
    if (aggregate != null) {
      found.addAll(ofType(aggregate.state()));
    }
    found.removeIf(Referenced.OfRelation.class::isInstance);
    return found;
  }

  /// A user's type ends the search: it has edges of its own to its parts.
  public static Set<Referenced> ofType(SqlType type) {
    Set<Referenced> found = new LinkedHashSet<>();
    Collation collation = type.collation();
    if (collation != null) {
      found.add(new Referenced.OfCollation(collation.name()));
    }
    SqlType named = type.isArray() && type.domain() == null ? type.elementWithDomain() : type;
    if (named.user() instanceof RowType row && (!row.isNamed() || row.isOfSystem())) {
      found.addAll(ofParts(named));
    } else if (named.user() != null) {
      found.add(new Referenced.OfRelation(named.catalogOid(), 0));
    } else if (Extension.of(type) != null) {
      found.add(new Referenced.OfType(type));
    }
    return found;
  }

  private static Set<Referenced> ofParts(SqlType type) {
    List<SqlType> parts =
        switch (type.user()) {
          case DomainType domain -> List.of(domain.base());
          case RangeDefinition range ->
              List.of(range.isMultirange() ? range.twin().type() : range.subtype());
          case RowType row -> row.types();
          case null, default -> List.of();
        };
    Set<Referenced> found = new LinkedHashSet<>();
    parts.forEach(it -> found.addAll(ofType(it)));
    return found;
  }
}
