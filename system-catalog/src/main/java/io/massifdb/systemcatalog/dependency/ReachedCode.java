package io.massifdb.systemcatalog.dependency;

import com.google.common.collect.MapMaker;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.plpgsql.Headings;
import io.massifdb.sqlfrontend.plpgsql.PlParser;
import io.massifdb.sqlfrontend.plpgsql.Program;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Everything that a call of a routine or a stored definition may run, whatever volatility its
/// author declared. A body in a string resolves its names only when it runs, so each name counts
/// for every object that it may mean.
public final class ReachedCode {
  /// The names in each body, by the identity of its descriptor.
  private static final Map<RoutineBody, Names> KNOWN = new MapMaker().weakKeys().makeMap();

  private final CatalogSnapshot catalog;
  private final long databaseId;
  private final Set<Long> seen = new HashSet<>();
  private final List<RoutineDescriptor> routines = new ArrayList<>();
  private final List<TableDescriptor> tables = new ArrayList<>();
  private final Set<Function> builtIns = new HashSet<>();
  private final List<Expr.Call> calls = new ArrayList<>();
  private final List<String> strings = new ArrayList<>();
  private @Nullable List<String> searchPath;
  private boolean dynamic;
  private boolean readsSystemTable;
  private int tableReads;

  private record Names(
      Set<List<String>> calls,
      List<Expr.Call> nodes,
      List<String> strings,
      List<List<String>> relations,
      boolean dynamic) {}

  /// @param searchPath null if a name may mean an object of any schema
  private ReachedCode(CatalogSnapshot catalog, long databaseId, @Nullable List<String> searchPath) {
    this.catalog = catalog;
    this.databaseId = databaseId;
    this.searchPath = searchPath;
  }

  /// Analyzes a call under this search path. The result includes the routine itself.
  public static ReachedCode of(
      RoutineDescriptor routine, CatalogSnapshot catalog, List<String> searchPath) {
    ReachedCode code = new ReachedCode(catalog, routine.databaseId(), searchPath);
    code.add(routine);
    return code;
  }

  /// Analyzes a use of the definition under any search path.
  public static ReachedCode of(Definition definition, CatalogSnapshot catalog) {
    ReachedCode code = new ReachedCode(catalog, definition.owner().databaseId(), null);
    code.add(definition);
    return code;
  }

  public List<RoutineDescriptor> routines() {
    return routines;
  }

  /// The tables that it reads, also through views.
  public List<TableDescriptor> tables() {
    return tables;
  }

  /// Whether the code reads tables more than once in total, even the same table.
  public boolean combinesTables() {
    return tableReads > 1;
  }

  public boolean readsSystemTable() {
    return readsSystemTable;
  }

  public Set<Function> builtIns() {
    return builtIns;
  }

  /// The calls as they are written.
  public List<Expr.Call> calls() {
    return calls;
  }

  /// The string constants, whatever types they get.
  List<String> strings() {
    return strings;
  }

  /// Whether it has an EXECUTE, which may run anything.
  public boolean isDynamic() {
    return dynamic;
  }

  private void add(Definition definition) {
    add(names(DefinitionTree.of(definition).stream().flatMap(it -> it.roots().stream()), false));
    for (StoredText.Reference reference : definition.references()) {
      // A table counts only in FROM, and not where its row type is named.
      catalog
          .relation(reference.objectId())
          .filter(it -> !(it instanceof TableDescriptor))
          .ifPresent(this::add);
    }
  }

  private void add(Relation relation) {
    if (!seen.add(relation.id())) {
      return;
    }
    if (relation instanceof TableDescriptor table && !table.isView()) {
      tables.add(table);
      return;
    }
    if (relation instanceof RoutineDescriptor routine) {
      routines.add(routine);
      if (routine.body().keepsSearchPath() || !routine.options().settings().isEmpty()) {
        searchPath = null;
      }
      if (!routine.body().isResolved()) {
        add(KNOWN.computeIfAbsent(routine.body(), _ -> names(routine)));
      }
    }
    Definition.of(relation).forEach(this::add);
  }

  private void add(Names names) {
    dynamic |= names.dynamic();
    calls.addAll(names.nodes());
    strings.addAll(names.strings());
    for (List<String> call : names.calls()) {
      builtIns.addAll(FunctionLibrary.functions(call.getLast()));
      CatalogRoutines.visible(call, catalog, databaseId, schemas()).forEach(this::add);
    }
    for (List<String> name : names.relations()) {
      if (StoredText.isReference(name.getLast())) {
        catalog.relation(StoredText.objectId(name.getLast())).ifPresent(this::read);
        continue;
      }
      for (String schema : name.size() > 1 ? List.of(name.get(name.size() - 2)) : schemas()) {
        catalog.relation(databaseId, schema, name.getLast()).ifPresent(this::read);
      }
      String schema = name.size() > 1 ? name.get(name.size() - 2) : SystemSchemas.PG_CATALOG;
      readsSystemTable |=
          ListedRelations.ALL
              .relation(schema, name.getLast(), catalog.postgresVersion())
              .isPresent();
    }
  }

  /// The first read of a view counts through its own tables.
  private void read(Relation relation) {
    if (relation instanceof TableDescriptor table
        && (!table.isView() || seen.contains(table.id()))) {
      tableReads++;
    }
    add(relation);
  }

  private List<String> schemas() {
    return searchPath != null
        ? searchPath
        : Each.map(catalog.schemas(databaseId), SchemaDescriptor::name);
  }

  private static Names names(RoutineDescriptor routine) {
    RoutineBody body = routine.body();
    try {
      if (body.language().equals(RoutineBody.SQL)) {
        return names(SqlBodies.statements(body).stream().flatMap(ReachedCode::parts), false);
      }
      if (body.language().equals("plpgsql")) {
        Program program =
            PlParser.parse(
                body.source(), Headings.of(routine), Variables.Precedence.NEITHER, false);
        return names(
            program.statements().stream()
                .map(it -> SqlParser.parseOne(it.text()))
                .flatMap(ReachedCode::parts),
            program.dynamic());
      }
    } catch (SqlException _) {
      // A body with an error fails only if the call gets that far.
      Work.checkpoint();
      return names(Stream.empty(), true);
    }
    return names(Stream.empty(), false);
  }

  private static Stream<Node> parts(ParsedStatement parsed) {
    return Trees.parts(parsed.statement()).stream();
  }

  private static Names names(Stream<Node> roots, boolean dynamic) {
    Names names =
        new Names(
            new LinkedHashSet<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            dynamic);
    roots.forEach(root ->
        Trees.forEach(
            root,
            node -> {
              switch (node) {
                case Expr.Call call -> {
                  names.calls().add(call.name());
                  names.nodes().add(call);
                }
                case Expr.Literal literal when literal.kind() == Expr.Literal.Kind.STRING ->
                    names.strings().add(literal.text());
                case Expr.Operator operator -> names.calls().add(operator.name());
                case FromItem.Table table -> names.relations().add(table.name());
                default -> {}
              }
            }));
    return names;
  }
}
