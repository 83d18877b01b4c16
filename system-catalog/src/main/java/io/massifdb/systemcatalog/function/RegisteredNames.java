package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.OmittedNames;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.extension.SearchCatalog;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.pgcatalog.PgCollation;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.routine.RoutineTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Names and oids of the `reg*` types, by the search path of the session.
final class RegisteredNames {
  private static final Pattern TYPE_NAME =
      Pattern.compile(
          "(?<name>.*?)\\s*(\\([0-9, ]*\\))?(?<rest>[^()\\[]*)(?<array>(\\s*\\[[0-9]*\\])*)");

  private final DatabaseView database;
  private final ObjectDefinitions definitions;
  private final Consumer<SchemaDescriptor> usageCheck;

  RegisteredNames(DatabaseView database) {
    this(database, schema -> database.order().requireUsage(schema, database.context().rights()));
  }

  RegisteredNames(DatabaseView database, Consumer<SchemaDescriptor> usageCheck) {
    this.usageCheck = usageCheck;
    this.database = database;
    this.definitions = new ObjectDefinitions(database);
  }

  @Nullable Long lookUp(TypeKind kind, String name) {
    return switch (kind) {
      case REGCLASS -> relation(parts(name));
      case REGTYPE -> type(name);
      case REGNAMESPACE -> {
        List<String> parts = parts(name);
        yield parts.size() == 1
            ? database.schema(parts.getFirst()).map(DatabaseView.SchemaView::oid).orElse(null)
            : null;
      }
      case REGROLE -> {
        List<String> parts = parts(name);
        yield parts.size() == 1
            ? database.catalog().role(parts.getFirst()).map(RoleDescriptor::id).orElse(null)
            : null;
      }
      case REGCONFIG, REGDICTIONARY -> SearchCatalog.lookUp(kind, usable(parts(name)), database);
      case REGPROC -> function(name);
      case REGPROCEDURE -> procedure(name);
      case REGOPER -> operator(name, null);
      case REGOPERATOR -> {
        List<@Nullable Long> operands = arguments(name);
        yield operator(name.substring(0, name.indexOf('(')), operands);
      }
      case REGCOLLATION -> collation(usable(parts(name)));
      default -> throw new AssertionError(kind + " has no names");
    };
  }

  @Nullable String display(TypeKind kind, long oid) {
    return switch (kind) {
      case REGCLASS ->
          database
              .relation(oid)
              .map(relation -> definitions.visibleName(relation.schema(), relation.name()))
              .orElse(null);
      case REGTYPE -> typeName(oid);
      case REGNAMESPACE ->
          database.schema(oid).map(schema -> Quoting.identifier(schema.name())).orElse(null);
      case REGROLE ->
          database.catalog().role(oid).map(role -> Quoting.identifier(role.name())).orElse(null);
      case REGCONFIG, REGDICTIONARY -> SearchCatalog.display(kind, oid, database);
      case REGPROC ->
          Optional.ofNullable(routine(oid))
              .map(RoutineTexts::name)
              .orElseGet(() -> functionName(oid));
      case REGPROCEDURE ->
          Optional.ofNullable(routine(oid))
              .map(RoutineTexts::signature)
              .orElseGet(() -> procedureName(oid));
      case REGOPER, REGOPERATOR -> operatorName(oid, kind == TypeKind.REGOPERATOR);
      case REGCOLLATION ->
          PgCollation.names(database).stream()
              .filter(it -> it.oid() == oid)
              .map(it -> Quoting.identifier(it.name()))
              .findFirst()
              .orElse(null);
      default -> throw new AssertionError(kind + " has no names");
    };
  }

  /// Returns the name, or throws 42501 if the role may not use the schema that qualifies it.
  List<String> usable(List<String> name) {
    database.order().qualifier(name).ifPresent(usageCheck);
    return name;
  }

  private static List<String> parts(String name) {
    try {
      return Quoting.parseIdentifier(name);
    } catch (SqlException _) {
      throw new SqlException(SqlState.INVALID_NAME, "invalid name syntax");
    }
  }

  /// The oid of a relation, with or without schema; null if there is none.
  @Nullable Long relation(List<String> name) {
    List<String> parts =
        CatalogNames.withoutDatabase(usable(name), database.catalog(), database.id());
    return (parts.size() == 1
            ? database.visible(parts.getFirst())
            : database.relation(
                CatalogNames.schema(parts.get(0), database.searchPath()), parts.get(1)))
        .map(RelationView::oid)
        .orElse(null);
  }

  /// The oid of a relation; 42P01 if there is none.
  long existingRelation(String name) {
    Long oid = relation(parts(name));
    if (oid == null) {
      throw OmittedNames.noRelation(parts(name), name);
    }
    return oid;
  }

  private @Nullable SqlType userType(String name) {
    try {
      return CatalogTypes.resolve(
          SqlType.named(parts(name)), database.order(), ListedRelations.ALL, usageCheck);
    } catch (SqlException e) {
      if (e.state().equals(SqlState.INSUFFICIENT_PRIVILEGE)) {
        throw e;
      }
      return null;
    }
  }

  private @Nullable Long type(String text) {
    Matcher matcher = TYPE_NAME.matcher(text.strip());
    if (!matcher.matches()) {
      return null;
    }
    String name = matcher.group("name") + matcher.group("rest");
    SqlType type = SqlType.fromName(name.strip());
    if (type != null
        && (Extension.of(type) != null || TypeSpelling.isHidden(name, database::hidesType))) {
      // A user's type may have the name, and an extension's may be missing.
      SqlType own = userType(name.strip());
      return own == null ? null : oid(own, matcher);
    }
    if (type == null && (name.contains(".") || name.contains("\""))) {
      type = qualifiedType(name);
    }
    if (type == null) {
      SqlType found = userType(name.strip());
      // The catalog has no type under a spelling that only a statement takes, such as `string`.
      type =
          found == null || (found.user() == null && !found.isArray() && Extension.of(found) == null)
              ? null
              : found;
    }
    return type == null ? null : oid(type, matcher);
  }

  private static @Nullable Long oid(SqlType type, Matcher written) {
    if (written.group("array").isBlank()) {
      return (long) type.catalogOid();
    }
    DomainType domain = type.domain();
    long array = domain == null ? type.arrayOid() : domain.arrayOid();
    return array == 0 ? null : (Long) array;
  }

  private @Nullable SqlType qualifiedType(String name) {
    List<String> parts = parts(name);
    if (parts.size() > 2
        || (parts.size() == 1 && database.hidesType(parts.getFirst()))
        || (parts.size() == 2 && !parts.getFirst().equals(SystemSchemas.PG_CATALOG))) {
      return null;
    }
    TypeCatalog.PgType found = TypeCatalog.byName(parts.getLast());
    return found == null ? null : SqlType.fromOid((int) found.oid(), -1);
  }

  private @Nullable String typeName(long oid) {
    SqlType type = SqlType.fromOid((int) oid, -1);
    if (type == null) {
      type = CatalogTypes.byOid((int) oid, database.catalog(), database.id());
    }
    if (type == null) {
      type = SystemRelationViews.rowType(oid);
    }
    return type == null ? null : definitions.typeName(type);
  }

  /// Null unless the oid is that of a user's routine.
  @Nullable RoutineTexts routine(long oid) {
    return RoutineRows.of(oid, database)
        .map(it -> new RoutineTexts(it, database, definitions::typeName))
        .orElse(null);
  }

  /// The routines of that name, without those that another function hides.
  private Stream<RoutineDescriptor> routines(List<String> name) {
    return CatalogRoutines.visible(
            usable(name), database.catalog(), database.id(), database.searchPath())
        .stream()
        .filter(it ->
            name.size() > 1
                || CatalogRoutines.isVisible(it, database.catalog(), database.searchPath()));
  }

  /// The built-in functions of that name, without those that a routine hides.
  Stream<FunctionCatalog.Entry> builtIn(List<String> name) {
    String schema = name.size() == 1 ? null : name.get(name.size() - 2);
    return functions().named(name.getLast()).stream()
        .filter(it ->
            isSystem(name)
                || Stream.ofNullable(ExtensionCatalog.owner(it))
                    .anyMatch(owner -> ExtensionCatalog.names(database).provides(owner, schema)))
        .filter(it -> routines(name).noneMatch(own -> inputOids(own).equals(it.arguments())));
  }

  private static List<Long> inputOids(RoutineDescriptor routine) {
    return Each.map(routine.inputTypes(), type -> (long) type.catalogOid());
  }

  private @Nullable Long function(String name) {
    List<String> parts = parts(name);
    List<Long> oids =
        Stream.concat(
                builtIn(parts).map(FunctionCatalog.Entry::oid),
                routines(parts).map(RoutineDescriptor::id))
            .distinct()
            .toList();
    if (oids.size() > 1) {
      throw new SqlException(
          SqlState.AMBIGUOUS_FUNCTION, "more than one function named \"" + name + "\"");
    }
    return oids.isEmpty() ? null : oids.getFirst();
  }

  private @Nullable Long procedure(String signature) {
    List<@Nullable Long> arguments = arguments(signature);
    List<String> name = parts(signature.substring(0, signature.indexOf('(')));
    return builtIn(name)
        .filter(entry -> ExtensionCatalog.declared(entry, database).arguments().equals(arguments))
        .map(FunctionCatalog.Entry::oid)
        .findFirst()
        .or(() ->
            routines(name)
                .filter(it -> inputOids(it).equals(arguments))
                .map(RoutineDescriptor::id)
                .findFirst())
        .orElse(null);
  }

  private static boolean isSystem(List<String> name) {
    return name.size() == 1 || name.getFirst().equals(SystemSchemas.PG_CATALOG);
  }

  /// @param operands null for any
  private @Nullable Long operator(String name, @Nullable List<@Nullable Long> operands) {
    int dot = name.lastIndexOf('.');
    List<String> parts = new ArrayList<>(dot < 0 ? List.of() : parts(name.substring(0, dot)));
    parts.add(name.substring(dot + 1).strip());
    List<Long> oids =
        operators(parts)
            .filter(it -> operands == null || operands.equals(List.of(it.left(), it.right())))
            .map(NamedOperator::oid)
            .toList();
    if (oids.size() > 1 && operands == null) {
      throw new SqlException(SqlState.AMBIGUOUS_FUNCTION, "more than one operator named " + name);
    }
    return oids.isEmpty() ? null : oids.getFirst();
  }

  /// The left type is 0 for a prefix operator.
  private record NamedOperator(long oid, long left, long right) {
    static NamedOperator of(RoutineDescriptor operator) {
      List<Long> types = inputOids(operator);
      return new NamedOperator(
          operator.id(), types.size() == 1 ? 0 : types.getFirst(), types.getLast());
    }
  }

  /// The operators that a name can mean, those of users first.
  private Stream<NamedOperator> operators(List<String> name) {
    return Stream.concat(
        routines(name).filter(RoutineDescriptor::isOperator).map(NamedOperator::of),
        FunctionCatalog.operators().stream()
            .filter(it -> isSystem(name) && it.name().equals(name.getLast()))
            .map(it -> new NamedOperator(it.oid(), it.left(), it.right())));
  }

  private @Nullable String operatorName(long oid, boolean withOperands) {
    FunctionCatalog.OperatorEntry builtIn = FunctionCatalog.operator(oid);
    if (builtIn != null) {
      NamedOperator operator = new NamedOperator(oid, builtIn.left(), builtIn.right());
      return operatorName(operator, SystemSchemas.PG_CATALOG, builtIn.name(), withOperands);
    }
    return database
        .catalog()
        .routine(oid)
        .filter(it -> it.isOperator() && it.databaseId() == database.id())
        .map(it ->
            operatorName(
                NamedOperator.of(it), database.schemaName(it.schemaId()), it.name(), withOperands))
        .orElse(null);
  }

  /// The text has the schema unless it finds just this operator without.
  private String operatorName(
      NamedOperator operator, String schema, String symbol, boolean withOperands) {
    List<NamedOperator> found = operators(List.of(symbol)).toList();
    boolean plain = withOperands ? found.contains(operator) : found.equals(List.of(operator));
    String name = (plain ? "" : Quoting.identifier(schema) + ".") + symbol;
    String left = operator.left() == 0 ? "NONE" : typeName(operator.left());
    return withOperands ? name + "(" + left + "," + typeName(operator.right()) + ")" : name;
  }

  @Nullable Long collation(List<String> name) {
    List<PgCollation.Named> namesakes =
        Each.filter(PgCollation.names(database), it -> it.name().equals(name.getLast()));
    return SearchOrder.first(
            database.order().schemasWithoutTemporary(name),
            schema ->
                namesakes.stream()
                    .filter(it -> database.schemaName(it.schema()).equals(schema))
                    .findFirst())
        .or(() -> namesakes.stream().filter(_ -> name.size() == 1).findFirst())
        .map(PgCollation.Named::oid)
        .orElse(null);
  }

  /// The types between the parentheses of a signature; 0 for NONE.
  private List<@Nullable Long> arguments(String signature) {
    int open = signature.indexOf('(');
    int close = signature.lastIndexOf(')');
    if (open < 0) {
      throw new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, "expected a left parenthesis");
    }
    if (close < open) {
      throw new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, "expected a right parenthesis");
    }
    String list = signature.substring(open + 1, close);
    List<@Nullable Long> types = new ArrayList<>();
    for (String part : list.isBlank() ? new String[0] : list.split(",", -1)) {
      types.add(part.strip().equalsIgnoreCase("none") ? (Long) 0L : type(part));
    }
    return types;
  }

  FunctionCatalog functions() {
    return FunctionCatalog.of(database.postgresVersion());
  }

  private @Nullable String functionName(long oid) {
    FunctionCatalog.Entry entry = functions().find(oid);
    if (entry == null) {
      return null;
    }
    String name = Quoting.identifier(entry.name());
    Extension owner = ExtensionCatalog.owner(entry);
    if (!functions().isOverloaded(entry.name())
        && routines(List.of(entry.name())).findAny().isEmpty()) {
      return ExtensionCatalog.qualified(owner, name, database);
    }
    String schema = owner == null ? null : ExtensionCatalog.names(database).schema(owner);
    return (schema == null ? SystemSchemas.PG_CATALOG : Quoting.identifier(schema)) + "." + name;
  }

  private @Nullable String procedureName(long oid) {
    FunctionCatalog.Entry entry = functions().find(oid);
    return entry == null
        ? null
        : ExtensionCatalog.qualified(
                ExtensionCatalog.owner(entry), Quoting.identifier(entry.name()), database)
            + "("
            + new FunctionTexts(entry, this, database).types().replace(", ", ",")
            + ")";
  }
}
