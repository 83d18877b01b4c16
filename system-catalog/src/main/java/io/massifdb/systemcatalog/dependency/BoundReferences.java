package io.massifdb.systemcatalog.dependency;

import com.google.common.collect.MapMaker;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Binds one definition and collects the objects that the binder resolved in it. Only the
/// definition's own nodes count, not those of the views and defaults that the binder expands.
final class BoundReferences {
  /// The references of each definition of a descriptor, by the descriptor's identity. Drivers read
  /// system tables at each connection, which must not bind the whole database each time.
  private static final Map<Relation, List<List<Referenced>>> KNOWN =
      new MapMaker().weakKeys().makeMap();

  private final Set<Referenced> found = new LinkedHashSet<>();

  /// Whether every catalog that has the same descriptor gives the same references.
  private boolean lasting;

  static void forEach(
      Relation owner, CatalogSnapshot catalog, BiConsumer<Definition, List<Referenced>> visitor) {
    List<Definition> definitions = new ArrayList<>(Definition.of(owner));
    if (owner instanceof RoutineDescriptor routine && routine.body().keepsSearchPath()) {
      definitions.add(Definition.bodyOf(routine));
    }
    List<List<Referenced>> references = KNOWN.get(owner);
    if (references == null) {
      List<BoundReferences> bound = Each.map(definitions, it -> new BoundReferences(it, catalog));
      references = Each.map(bound, it -> List.copyOf(it.found));
      if (Each.all(bound, it -> it.lasting)) {
        KNOWN.put(owner, references);
      }
    }
    for (int i = 0; i < definitions.size(); i++) {
      visitor.accept(definitions.get(i), references.get(i));
    }
  }

  private BoundReferences(Definition definition, CatalogSnapshot catalog) {
    long databaseId = definition.owner().databaseId();
    this.lasting = StoredText.isResolved(definition.text());
    Deparser deparser =
        new Deparser(
            BindContext.of(catalog, databaseId, ListedRelations.ALL), EvaluationContext.NONE);
    definition
        .references()
        .forEach(it -> found.add(new Referenced.OfRelation(it.objectId(), it.columnId())));
    if (definition.kind() == Definition.Kind.TRIGGER) {
      Stream.of(Extension.values())
          .filter(definition.trigger().action()::isOf)
          .forEach(it -> found.add(new Referenced.OfExtension(it)));
    }
    try {
      DefinitionTree.of(definition).forEach(it -> bind(definition, it, deparser));
    } catch (SqlException _) {
      // An earlier release may have left a definition broken. It keeps the edges found so far.
      Work.checkpoint();
      lasting = false;
    }
  }

  private void bind(Definition definition, DefinitionTree tree, Deparser deparser) {
    Resolutions resolutions = new Resolutions();
    try {
      deparser.bind(definition, tree, resolutions);
    } finally {
      tree.roots().forEach(root -> Trees.forEach(root, node -> add(node, resolutions)));
      resolutions.requiredKeys().forEach(it -> found.add(new Referenced.OfConstraint(it)));
      // The key belongs to another descriptor, which may replace it.
      lasting &= resolutions.requiredKeys().isEmpty();
    }
  }

  private void add(Node node, Resolutions resolutions) {
    if (node instanceof Expr expression) {
      resolutions
          .extensionFunctions(expression)
          .forEach(it -> found.add(new Referenced.OfFunction(it)));
    }
    switch (node) {
      case Expr.Collate it -> found.add(new Referenced.OfCollation(it.collation()));
      // A call of a type's name is a cast.
      case Expr.Call it
          when resolutions.routine(it) == null && resolutions.extensionFunctions(it).isEmpty() ->
          addType(resolutions.type(it));
      case Expr.Cast it -> {
        SqlType type = resolutions.type(it);
        addType(type);
        if (type != null
            && it.operand() instanceof Expr.Literal name
            && name.kind() == Expr.Literal.Kind.STRING) {
          addNamed(name.text(), type.kind());
        }
      }
      case FromItem.Functions it -> {
        FromItem.Alias alias = it.alias();
        RangeEntry entry = resolutions.entry(it);
        if (alias != null && !alias.types().isEmpty() && entry != null) {
          entry.columns().forEach(column -> addType(TypeFactory.sqlType(column.type())));
        }
      }
      default -> {}
    }
  }

  /// The users' types that a definition names are among its id references already.
  private void addType(@Nullable SqlType type) {
    if (type != null) {
      found.addAll(
          Each.filter(DependencyGraph.ofType(type), it -> !(it instanceof Referenced.OfRelation)));
    }
  }

  /// A string is the name of an object only if its type says so.
  private void addNamed(String name, TypeKind kind) {
    if (kind == TypeKind.REGCONFIG || kind == TypeKind.REGDICTIONARY) {
      Long oid = name.matches("[0-9]{1,10}") ? Long.valueOf(name) : Configurations.oid(kind, name);
      if (oid != null) {
        found.add(new Referenced.OfSearchObject(oid));
      }
    } else if (kind == TypeKind.REGTYPE) {
      addType(SqlType.fromName(name));
    }
  }
}
