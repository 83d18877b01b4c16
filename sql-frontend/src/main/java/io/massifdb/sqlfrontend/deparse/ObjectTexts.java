package io.massifdb.sqlfrontend.deparse;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.query.RelationLookup;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The names of relations and types: id references in the stored style, else the present name, with
/// its schema unless the search path finds the object.
final class ObjectTexts {
  private final BindContext context;
  private final boolean stores;
  final ExtensionTexts extensions;

  ObjectTexts(BindContext context, Style style) {
    this.context = context;
    this.stores = style == Style.STORED;
    this.extensions = new ExtensionTexts(context, stores);
  }

  /// The user's relation that a name means; null when there is none.
  @Nullable Relation find(List<String> name) {
    return RelationLookup.find(name, context.order(), context.systemTables())
        .map(RelationLookup.Found::relation)
        .orElse(null);
  }

  /// The user's type or table that the name of a type means; null when there is none.
  @Nullable Relation findType(List<String> name) {
    return CatalogTypes.defined(name, context.order()).orElse(null);
  }

  /// A constant of a `reg*` type names the object, so its author needs USAGE on the schema.
  void requireUsage(Relation named) {
    Rights author = context.author();
    if (stores && author != null) {
      context
          .order()
          .requireUsage(context.catalog().schema(named.schemaId()).orElseThrow(), author);
    }
  }

  /// The same check for a constant that is stored as a name, or as a signature.
  void requireUsage(String constant) {
    Rights author = context.author();
    if (!stores || author == null) {
      return;
    }
    List<String> name;
    try {
      name = Quoting.parseIdentifier(constant.split("\\(", 2)[0]);
    } catch (SqlException _) {
      // An oid, an operator or a type of several words names no schema.
      return;
    }
    context.order().requireUsage(name, author);
  }

  /// @throws SqlException unless a `regclass` that is no user's relation is an oid, a system table
  ///   or an index
  void requireRelation(String text) {
    if (text.equals("-") || text.matches("[0-9]+")) {
      return;
    }
    List<String> name = Quoting.parseIdentifier(text);
    for (String schema : context.order().schemas(name)) {
      if (isSystemTable(schema, name.getLast())
          || context
              .catalog()
              .schema(context.databaseId(), schema)
              .flatMap(it -> context.catalog().tableOfIndex(it.id(), name.getLast()))
              .isPresent()) {
        return;
      }
    }
    throw new SqlException(SqlState.UNDEFINED_TABLE, "relation \"" + text + "\" does not exist");
  }

  private boolean isSystemTable(String schema, String name) {
    return SystemSchemas.isSystem(schema)
        && context
            .systemTables()
            .relation(schema, name, context.catalog().postgresVersion())
            .isPresent();
  }

  @Nullable Relation find(long id) {
    return context
        .catalog()
        .relation(id)
        .filter(it -> it.databaseId() == context.databaseId())
        .orElse(null);
  }

  /// Null unless the entry is a user's relation.
  @Nullable Relation find(RangeEntry entry) {
    RangeEntry.Stored stored = entry.relation();
    return stored == null || SystemSchemas.isSystem(stored.schema()) ? null : find(stored.oid());
  }

  String of(Relation relation) {
    return of(relation, false);
  }

  /// @param hidden whether a CTE has the same name
  String of(Relation relation, boolean hidden) {
    if (stores) {
      return StoredText.relation(relation.id());
    }
    String name = Quoting.identifier(relation.name());
    List<String> bare = List.of(relation.name());
    Relation found = relation instanceof TypeDescriptor ? findType(bare) : find(bare);
    if (!hidden && found != null && found.id() == relation.id()) {
      return name;
    }
    String schema = context.catalog().schema(relation.schemaId()).orElseThrow().name();
    return Quoting.identifier(schema) + "." + name;
  }

  /// PostgreSQL puts the constructor of a multirange type in the schema of the range type.
  String ofConstructor(SqlType type) {
    if (stores || !(type.user() instanceof RangeDefinition half)) {
      return of(type);
    }
    Relation own = Objects.requireNonNull(find(type.catalogOid()));
    long home = Objects.requireNonNull(find(half.range().oid())).schemaId();
    if (home == own.schemaId()) {
      return of(own);
    }
    String schema = context.catalog().schema(home).orElseThrow().name();
    return Quoting.identifier(schema) + "." + Quoting.identifier(own.name());
  }

  String ofRoutine(RoutineDescriptor routine) {
    return stores
        ? StoredText.relation(routine.id())
        : CatalogRoutines.calledName(routine, context.catalog(), context.searchPath());
  }

  /// Whether the cast between the types calls the function.
  boolean castsBy(RoutineDescriptor function, SqlType from, SqlType to) {
    return context
        .catalog()
        .database(context.databaseId())
        .map(it -> it.casts().find(from, to))
        .filter(it -> it.functionId() == function.id())
        .isPresent();
  }

  String ofSystemTable(String schema, String name) {
    boolean visible =
        !stores
            && CatalogNames.withImplicit(context.searchPath()).contains(schema)
            && find(List.of(name)) == null;
    return (visible ? "" : schema + ".") + Quoting.identifier(name);
  }

  String ofCollation(Expr.Collate clause) {
    CatalogCollations known = new CatalogCollations(context.catalog(), context.databaseId());
    String name = Quoting.identifier(clause.collation());
    List<String> schemas = Each.map(known.namesakes(clause.collation()), it -> it.schema().name());
    if (schemas.isEmpty()) {
      return name;
    }
    Collation meant = NamedCollations.resolve(clause, context);
    boolean reached =
        CatalogCollations.haveSameRules(
            known.resolve(Collation.named(clause.collation()), context.searchPath()), meant);
    if (known.isHiddenBuiltIn(meant)) {
      return reached && !stores ? name : SystemSchemas.PG_CATALOG + "." + name;
    }
    return stores || (reached && Each.any(schemas, context.searchPath()::contains))
        ? name
        : Quoting.identifier(schemas.getFirst()) + "." + name;
  }

  /// Prints a type, whether resolved or as parsed.
  String of(SqlType type) {
    if (type.isArray() && type.domain() == null) {
      return of(type.elementWithDomain()) + "[]";
    }
    if (type.user() instanceof UserType.Name) {
      return of(CatalogTypes.resolve(type, context.order(), context.systemTables(), _ -> {}));
    }
    if (stores
        && type.user() instanceof RowType row
        && row.isOfSystem()
        && !row.name().contains(".")) {
      // A user's type of the same name may be created later.
      return SystemSchemas.PG_CATALOG + "." + row.name();
    }
    Relation defined = type.user() == null ? null : find(type.catalogOid());
    if (defined == null && type.row() != null) {
      defined = find(RowType.tableOf(type.catalogOid()));
    }
    return defined == null ? extensions.type(type) : of(defined);
  }

  /// Whether SQL has a name for it.
  static boolean hasName(SqlType type) {
    SqlType element = type.isArray() ? type.elementType() : type;
    RowType row = element.row();
    return element.kind() == TypeKind.RECORD
        ? row != null && row.isNamed()
        : element.kind() != TypeKind.UNKNOWN && !element.kind().isPolymorphic();
  }
}
