package io.massifdb.ddl.type;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DefinedCollation;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogCollations;
import io.massifdb.catalog.name.CatalogCollations.Found;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.BuiltinLocale;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP COLLATION.
public final class CollationDefinitions {
  private static final Set<String> OPTIONS =
      Set.of(
          "from",
          "locale",
          "lc_collate",
          "lc_ctype",
          "provider",
          "deterministic",
          "version",
          "rules");

  private CollationDefinitions() {}

  public static SchemaChange create(TypeChange.CreateCollation create, DdlContext context) {
    SchemaDescriptor schema = context.targetSchema(create.name());
    String name = last(create.name());
    Collation collation = collation(name, create.options(), context);
    Found namesake = known(context).defined(name, schema.id()).orElse(null);
    boolean elsewhere = namesake != null && namesake.schema().id() != schema.id();
    boolean copy =
        namesake != null && elsewhere && namesake.defined().collation().equals(collation);
    if (!copy && (namesake != null || BuiltInCollations.isByCodePoints(name))) {
      String text = "collation \"" + name + "\" already exists";
      // Skipping would leave the name with different rules, where PostgreSQL creates a second
      // collation.
      boolean clashes = namesake == null ? !collation.deterministic() : elsewhere;
      if (create.ifNotExists() && !clashes) {
        return SchemaChange.nothing(
            context.catalog(), SqlState.DUPLICATE_OBJECT.code(), text + ", skipping");
      }
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          text,
          null,
          elsewhere ? "Collations of one name must have the same rules in all schemas." : null);
    }
    if (namesake == null) {
      requireBuiltInUnused(collation, context);
    }
    DefinedCollation defined =
        new DefinedCollation(TypeDefinitions.newOid(context), collation, context.userId());
    return SchemaChange.of(with(defined, schema, context.catalog()));
  }

  /// While no user's collation has its name, definitions name a built-in one without a schema. They
  /// would come to mean the new one.
  private static void requireBuiltInUnused(Collation created, DdlContext context) {
    Collation builtIn = BuiltInCollations.find(created.name());
    Relation user =
        builtIn == null || CatalogCollations.haveSameRules(builtIn, created)
            ? null
            : user(
                created.name(), it -> it.databaseId() == context.databaseId(), context.catalog());
    if (user != null) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "collation \"" + created.name() + "\" already exists",
          "An object of the database uses the built-in collation of this name.",
          "Choose another name.");
    }
  }

  private static Collation collation(String name, Map<String, String> options, DdlContext context) {
    for (String option : options.keySet()) {
      if (!OPTIONS.contains(option)) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "collation attribute \"" + option + "\" not recognized");
      }
    }
    String from = options.get("from");
    if (from != null) {
      Collation copied =
          known(context)
              .resolve(Collation.named(Quoting.parseIdentifier(from)), context.order().path());
      return new Collation(name, copied.locale(), copied.deterministic(), copied.version(), false);
    }
    String provider = options.getOrDefault("provider", "libc").toLowerCase(Locale.ROOT);
    boolean icu = provider.equals("icu");
    boolean libc = provider.equals("libc");
    if (!icu && !libc && !provider.equals("builtin")) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "unrecognized collation provider: " + provider);
    }
    String locale = options.getOrDefault("locale", libc ? options.get("lc_collate") : null);
    if (locale == null) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "parameter \"" + (libc ? "lc_collate" : "locale") + "\" must be specified");
    }
    boolean deterministic =
        (Boolean)
            TextParser.parse(
                options.getOrDefault("deterministic", "true"),
                SqlType.BOOLEAN,
                EvaluationContext.NONE);
    if (options.containsKey("rules")) {
      throw icu
          ? new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "ICU rules are not supported")
          : new SqlException(
              SqlState.INVALID_OBJECT_DEFINITION,
              "ICU rules cannot be specified unless locale provider is ICU");
    }
    if (icu) {
      return Collation.icu(name, locale.isEmpty() ? "und" : locale, deterministic);
    }
    if (!deterministic) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "nondeterministic collations not supported with this provider");
    }
    if (!libc) {
      return BuiltinLocale.require(locale).collation(name);
    }
    Collation same = BuiltInCollations.find(locale);
    if (same == null) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "could not create locale \"" + locale + "\"");
    }
    return new Collation(name, same.locale(), true, same.version(), false);
  }

  public static SchemaChange setOwner(TypeChange.SetCollationOwner set, DdlContext context) {
    Found found = find(set.name(), context).orElseThrow(() -> missing(set.name()));
    DefinedCollation defined = found.defined();
    long owner =
        context
            .role(
                context
                    .newOwner(set.owner(), found.owner(context.catalog()))
                    .name(context.catalog()))
            .id();
    List<DefinedCollation> all =
        Each.map(found.schema().collations(), it -> it.equals(defined) ? it.withOwner(owner) : it);
    return SchemaChange.of(context.catalog().with(found.schema().withCollations(all)));
  }

  public static SchemaChange alter(TypeChange.AlterCollation alter, DdlContext context) {
    Found found = find(alter.name(), context).orElseThrow(() -> missing(alter.name()));
    SqlIdentifier newName = alter.newName();
    if (newName != null) {
      return renamed(found, last(newName), context);
    }
    SqlIdentifier newSchema = Objects.requireNonNull(alter.newSchema());
    DdlContext without = context.with(without(found, context.catalog()));
    SchemaDescriptor target =
        without.targetSchema(newSchema.plus(found.defined().name(), newSchema.getParserPosition()));
    if (Each.any(target.collations(), it -> it.name().equals(found.defined().name()))) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "collation \"%s\" already exists in schema \"%s\""
              .formatted(found.defined().name(), target.name()));
    }
    return SchemaChange.of(with(found.defined(), target, without.catalog()));
  }

  private static SchemaChange renamed(Found found, String name, DdlContext context) {
    if (known(context).defined(name).isPresent() || BuiltInCollations.find(name) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT, "collation \"" + name + "\" already exists");
    }
    DefinedCollation old = found.defined();
    Collation rules = old.collation();
    Relation user = user(found, context.catalog());
    if (user != null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot rename collation " + old.name() + " because " + user.name() + " uses it");
    }
    CatalogSnapshot rest = without(found, context.catalog());
    Collation renamed =
        new Collation(name, rules.locale(), rules.deterministic(), rules.version(), false);
    return SchemaChange.of(
        with(
            new DefinedCollation(old.id(), renamed, old.ownerId()),
            rest.schema(found.schema().id()).orElseThrow(),
            rest));
  }

  private static CatalogSnapshot with(
      DefinedCollation defined, SchemaDescriptor schema, CatalogSnapshot catalog) {
    List<DefinedCollation> all = new ArrayList<>(schema.collations());
    all.add(defined);
    return catalog.with(schema.withCollations(all));
  }

  private static CatalogSnapshot without(Found found, CatalogSnapshot catalog) {
    return catalog.with(
        found
            .schema()
            .withCollations(
                Each.filter(found.schema().collations(), it -> !it.equals(found.defined()))));
  }

  public static SchemaChange drop(TypeChange.DropCollations drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (SqlIdentifier name : drop.names()) {
      DdlContext now = context.with(change.catalog());
      Found found = find(name, now).orElse(null);
      if (found == null && !drop.ifExists()) {
        throw missing(name);
      }
      if (found == null) {
        change =
            change.then(
                SchemaChange.nothing(
                    now.catalog(),
                    "00000",
                    "collation \"" + last(name) + "\" does not exist, skipping"));
        continue;
      }
      requireUnused(found, drop.cascade(), now.catalog());
      change = change.then(SchemaChange.of(without(found, now.catalog())));
    }
    return change;
  }

  /// Implements DROP OWNED for collations. The role's own relations must be dropped first.
  public static CatalogSnapshot withoutOwned(long roleId, boolean cascade, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (Found each : known(context).all()) {
      if (each.defined().ownerId() == roleId) {
        Found found = new Found(catalog.schema(each.schema().id()).orElseThrow(), each.defined());
        requireUnused(found, cascade, catalog);
        catalog = without(found, catalog);
      }
    }
    return catalog;
  }

  /// Checks a schema's collations for DROP SCHEMA, after its relations have been dropped.
  public static void requireDroppable(
      SchemaDescriptor schema, boolean cascade, CatalogSnapshot catalog) {
    for (DefinedCollation defined : schema.collations()) {
      if (!cascade) {
        throw new SqlException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop schema " + schema.name() + " because other objects depend on it",
            "collation " + defined.name() + " depends on schema " + schema.name(),
            "Use DROP ... CASCADE to drop the dependent objects too.");
      }
      requireUnused(new Found(schema, defined), true, catalog);
    }
  }

  private static void requireUnused(Found found, boolean cascade, CatalogSnapshot catalog) {
    Relation user = user(found, catalog);
    if (user != null) {
      String name = found.defined().name();
      throw new SqlException(
          cascade ? SqlState.FEATURE_NOT_SUPPORTED : SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop collation " + name + " because other objects depend on it",
          user.name() + " depends on collation " + name,
          "Drop or alter the dependent objects first: CASCADE does not drop what uses a"
              + " collation.");
    }
  }

  /// Returns a relation that needs the collation. If another schema has a collation of the same
  /// name, that one serves the relations outside this schema.
  private static @Nullable Relation user(Found found, CatalogSnapshot catalog) {
    SchemaDescriptor home = found.schema();
    boolean only =
        new CatalogCollations(catalog, home.databaseId()).namesakes(found.defined().name()).size()
            == 1;
    return user(
        found.defined().name(),
        it -> only ? it.databaseId() == home.databaseId() : it.schemaId() == home.id(),
        catalog);
  }

  private static @Nullable Relation user(
      String collation, Predicate<Relation> among, CatalogSnapshot catalog) {
    return catalog.relations().stream()
        .filter(among)
        .filter(it ->
            !new DependencyGraph(catalog)
                .dependents(it, new Referenced.OfCollation(collation)::equals)
                .isEmpty())
        .findFirst()
        .orElse(null);
  }

  /// Looks up a user-defined collation.
  public static Optional<Found> find(SqlIdentifier name, DdlContext context) {
    List<Found> namesakes = known(context).namesakes(last(name));
    List<String> schemas = context.order().schemasWithoutTemporary(name.names);
    context.order().requireUsage(name.names, context.rights());
    return schemas.stream()
        .flatMap(schema -> namesakes.stream().filter(it -> it.schema().name().equals(schema)))
        .findFirst()
        .or(() ->
            namesakes.stream().filter(_ -> name.isSimple() && namesakes.size() == 1).findAny());
  }

  private static CatalogCollations known(DdlContext context) {
    return new CatalogCollations(context.catalog(), context.databaseId());
  }

  public static SqlException missing(SqlIdentifier name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT,
        "collation \"" + last(name) + "\" for encoding \"UTF8\" does not exist");
  }
}
