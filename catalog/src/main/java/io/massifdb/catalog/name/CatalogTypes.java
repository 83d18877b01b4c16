package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.OmittedNames;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import io.massifdb.expression.type.UserType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Looks up the types that users defined.
public final class CatalogTypes {
  private CatalogTypes() {}

  /// Resolves a type name from the parser; other types are returned unchanged. Throws 42704 if
  /// there is no such type, and 42501 if the role may not use its schema.
  public static SqlType resolve(
      SqlType type, SearchOrder order, SystemRowTypes system, Rights role) {
    return resolve(type, order, system, schema -> order.requireUsage(schema, role));
  }

  /// @param usage is told each schema on which the author of the name needs USAGE
  public static SqlType resolve(
      SqlType type, SearchOrder order, SystemRowTypes system, Consumer<SchemaDescriptor> usage) {
    CatalogSnapshot catalog = order.catalog();
    long databaseId = order.databaseId();
    Collation stated = type.statedCollation();
    if (stated != null && stated.isByCodePoints()) {
      SqlType plain = resolve(type.withCollation(null), order, system, usage);
      return new CatalogCollations(catalog, databaseId).declared(plain, stated, order.path());
    }
    SqlType element = type.element();
    if (element != null && element.kind() == TypeKind.NAMED) {
      return arrayOf(resolve(type.declaredElement(), order, system, usage));
    }
    if (type.user() instanceof RowType row && !row.isNamed()) {
      return SqlType.row(
          RowType.of(
              row.fields().stream()
                  .map(field ->
                      new RowType.Field(field.name(), resolve(field.type(), order, system, usage)))
                  .toList()));
    }
    if (!(type.user() instanceof UserType.Name name)) {
      return type;
    }
    order.qualifier(name.parts()).ifPresent(usage);
    Optional<Relation> found = defined(name.parts(), order);
    if (found.isPresent()) {
      if (type.precision() >= 0) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "type modifier is not allowed for type \"" + name.name() + "\"");
      }
      return definedBy(found.get());
    }
    CatalogExtensions extensions = new CatalogExtensions(catalog, databaseId);
    SqlType added = builtIn(name.parts(), extensions);
    if (added != null && !added.kind().isPolymorphic()) {
      extensions.home(Extension.of(added)).ifPresent(usage);
      return added.withPrecision(type.precision());
    }
    Relation ofElements = ArrayTypeNames.element(name.parts(), order).orElse(null);
    if (ofElements != null) {
      return arrayOf(definedBy(ofElements));
    }
    return SearchOrder.first(
            order.schemas(name.parts()),
            schema -> ofSystem(schema, name.parts().getLast(), system, catalog.postgresVersion()))
        .orElseThrow(() -> OmittedNames.noType(name.parts(), name.name()));
  }

  /// The row type of a system relation, or the type of its arrays.
  private static Optional<SqlType> ofSystem(
      String schema, String name, SystemRowTypes system, PostgresVersion version) {
    return system
        .rowType(schema, name, version)
        .map(SqlType::row)
        .or(() ->
            name.startsWith("_")
                ? system
                    .rowType(schema, name.substring(1), version)
                    .map(it -> arrayOf(SqlType.row(it)))
                : Optional.empty());
  }

  /// The user's type or table that the name of a type means, unless a built-in type comes first.
  public static Optional<Relation> defined(List<String> name, SearchOrder order) {
    SqlType builtIn = name.size() == 1 ? listed(name.getFirst()) : null;
    if (builtIn == null) {
      return order.type(name);
    }
    Extension owner = Extension.of(builtIn);
    if (owner != null) {
      return order.type(name).filter(own -> order.hides(own.schemaId(), owner));
    }
    // Any role may create temporary types, and nearly every routine names a basic type.
    boolean basic = !(builtIn.isArray() ? builtIn.elementType() : builtIn).kind().isAdded();
    return order.typeBeforeSystem(name.getFirst(), !basic);
  }

  /// Whether the name of a built-in type means a user's type.
  public static boolean isHidden(String name, SearchOrder order) {
    return defined(List.of(name), order).isPresent();
  }

  /// Whether a parsed type may be one of a user's.
  public static boolean mayBeDefined(SqlType type, SearchOrder order) {
    if (type.isArray() && type.user() == null) {
      return mayBeDefined(type.elementType(), order);
    }
    return type.user() instanceof UserType.Name(List<String> name)
        ? name.size() > 1 || builtIn(name.getFirst()) == null || isHidden(name.getFirst(), order)
        : type.user() != null;
  }

  /// Whether a parsed type is `anyarray`, which only a cast may name and [#resolve] does not find.
  public static boolean namesAnyArray(SqlType type) {
    return type.user() instanceof UserType.Name(List<String> name)
        && (name.equals(List.of("anyarray"))
            || name.equals(List.of(SystemSchemas.PG_CATALOG, "anyarray")));
  }

  /// The built-in type that a name means if no user's type has it; else null.
  public static @Nullable SqlType builtIn(String name) {
    return switch (name) {
      case "string" -> SqlType.TEXT;
      case "bytes" -> SqlType.BYTEA;
      default -> SqlType.fromName(name);
    };
  }

  /// Resolves a parsed type where no user's type can stand. Other names stay unresolved.
  public static SqlType asBuiltIn(SqlType type) {
    if (type.isArray() && type.elementType().kind() == TypeKind.NAMED) {
      return SqlType.declaredArray(asBuiltIn(type.declaredElement()));
    }
    SqlType builtIn =
        type.user() instanceof UserType.Name(List<String> name) && name.size() == 1
            ? builtIn(name.getFirst())
            : null;
    return builtIn == null
        ? type
        : builtIn.withPrecision(type.precision()).withCollation(type.statedCollation());
  }

  /// The built-in type that has exactly this name in `pg_type`; else null.
  public static @Nullable SqlType listed(String name) {
    SqlType type = SqlType.fromName(name);
    if (type == null) {
      return null;
    }
    String own =
        type.isArray() ? "_" + type.elementType().kind().catalogName() : type.kind().catalogName();
    return own.equals(name) ? type : null;
  }

  /// Returns SQL that means the type under any search path.
  public static String reference(SqlType type, CatalogSnapshot catalog) {
    if (type.user() != null) {
      Relation defined = catalog.relation(type.catalogOid()).orElse(null);
      if (defined != null) {
        return StoredText.relation(defined.id());
      }
    }
    if (type.isArray()) {
      return reference(type.elementWithDomain(), catalog) + "[]";
    }
    return type.user() != null ? type.sqlName() : TypeSpelling.reachable(type.sqlName(), _ -> true);
  }

  private static SqlType definedBy(Relation relation) {
    return relation instanceof TypeDescriptor type
        ? type.type()
        : SqlType.row(rowType((TableDescriptor) relation));
  }

  /// Looks up a built-in type whose name a user-defined type may also have.
  private static @Nullable SqlType builtIn(List<String> parts, CatalogExtensions extensions) {
    SqlType type = builtIn(parts.getLast());
    String schema = parts.size() > 1 ? parts.get(parts.size() - 2) : null;
    Extension owner = type == null ? null : Extension.of(type);
    return (owner == null ? schema == null : extensions.provides(owner, schema)) ? type : null;
  }

  /// The type of a whole row of the table.
  public static RowType rowType(TableDescriptor table) {
    return RowType.ofTable(
        Math.toIntExact(table.id()),
        Quoting.identifier(table.name()),
        table.visibleColumns().stream()
            .map(column -> new RowType.Field(column.name(), column.type()))
            .toList());
  }

  /// The user's type that has this oid, or whose arrays have it.
  public static Optional<TypeDescriptor> descriptor(
      long oid, CatalogSnapshot catalog, long databaseId) {
    return Stream.concat(catalog.relation(oid).stream(), catalog.ownersOfPart(oid).stream())
        .filter(it -> it instanceof TypeDescriptor && it.databaseId() == databaseId)
        .map(TypeDescriptor.class::cast)
        .findFirst();
  }

  /// Returns the user-defined type, or array of one, with this oid; otherwise null.
  public static @Nullable SqlType byOid(int oid, CatalogSnapshot catalog, long databaseId) {
    TypeDescriptor type = descriptor(oid, catalog, databaseId).orElse(null);
    if (type != null) {
      return type.id() == oid ? type.type() : SqlType.declaredArray(type.type());
    }
    TableDescriptor table = catalog.table(RowType.tableOf(oid)).orElse(null);
    if (table == null || table.databaseId() != databaseId) {
      return null;
    }
    SqlType row = SqlType.row(rowType(table));
    return row.oid() == oid ? row : SqlType.declaredArray(row);
  }

  /// Rejects a domain over an array: the result would be a multidimensional array, whose elements
  /// are not of the domain.
  private static SqlType arrayOf(SqlType element) {
    if (element.isArray()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "an array of domain " + element + " is not supported");
    }
    return SqlType.declaredArray(element);
  }

  /// The present definition of a user's type, or of an array of one. Other types, and dropped ones,
  /// stay as they are.
  public static SqlType current(SqlType type, Supplier<CatalogSnapshot> catalog) {
    boolean ofElements = type.isArray() && type.domain() == null;
    SqlType own = ofElements ? type.elementWithDomain() : type;
    if (own.user() == null
        || !(catalog.get().relation(own.catalogOid()).orElse(null) instanceof TypeDescriptor found)
        || found.type().equals(own)) {
      return type;
    }
    return ofElements ? SqlType.declaredArray(found.type()) : found.type();
  }

  /// The checks of a domain without its copies of those of the base domain.
  public static List<DomainType.Check> ownChecks(TypeDescriptor type, CatalogSnapshot catalog) {
    DomainType domain = Objects.requireNonNull(type.type().domain());
    return catalog.relation(type.baseDomainId()).orElse(null) instanceof TypeDescriptor base
        ? domain.checksBeyond(Objects.requireNonNull(base.type().domain()))
        : domain.checks();
  }

  /// The name of a domain's NOT NULL, unless it only has that of the domain below it.
  public static Optional<String> ownNotNull(TypeDescriptor type, CatalogSnapshot catalog) {
    boolean isCopy =
        !type.notNull().isNamed()
            && catalog.relation(type.baseDomainId()).orElse(null) instanceof TypeDescriptor base
            && NotNullNames.of(base).isPresent();
    return isCopy ? Optional.empty() : NotNullNames.of(type);
  }

  /// Returns the type of VALUE in the domain's own checks. It has the collation of the type that
  /// the domain was declared over, which may be "C", and not that of the domain.
  public static SqlType valueType(TypeDescriptor domain, CatalogSnapshot catalog) {
    SqlType base = domain.type().base();
    if (!base.isCollatable()) {
      return base;
    }
    SqlType over =
        catalog.relation(domain.baseDomainId()).orElse(null) instanceof TypeDescriptor below
            ? below.type()
            : base.user() != null ? base : null;
    if (over == null) {
      return base.withCollation(
          catalog.database(domain.databaseId()).map(it -> it.locale().collation()).orElse(null));
    }
    String codePoints = codePointCollation(over, catalog);
    return base.withCollation(
        codePoints.isEmpty() ? over.collation() : Collation.named(codePoints));
  }

  /// Returns "C" or its like for a domain that has such a collation, or an array of one; else
  /// empty.
  public static String codePointCollation(SqlType type, CatalogSnapshot catalog) {
    DomainType domain =
        (type.isArray() && type.domain() == null ? type.elementWithDomain() : type).domain();
    return domain != null
            && catalog.relation(domain.oid()).orElse(null) instanceof TypeDescriptor it
        ? it.declaration().codePointCollation()
        : "";
  }
}
