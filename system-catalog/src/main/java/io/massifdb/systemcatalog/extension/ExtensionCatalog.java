package io.massifdb.systemcatalog.extension;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.OperatorClasses;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.search.DictionaryTemplate;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import io.massifdb.systemcatalog.database.Address;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.dependency.Referenced;
import io.massifdb.systemcatalog.listing.ResourceLines;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The extensions of a database as the system tables show them. One that is in use without having
/// been created is shown in `public`, so that a dump creates it.
public final class ExtensionCatalog {
  public static final long OID = 3079;

  /// The oid of the one extension that every database has. Its row is in `pg_extension.txt`.
  public static final long PLPGSQL = 13700;

  private static final long TYPES = 1247;
  private static final long FUNCTIONS = 1255;
  private static final long OPERATORS = 2617;
  private static final long CASTS = 2605;
  private static final long ACCESS_METHODS = 2601;
  private static final long OPERATOR_CLASSES = 2616;
  private static final long OPERATOR_FAMILIES = 2753;
  private static final long DICTIONARIES = 3600;
  private static final long TEMPLATES = 3764;

  private final Map<Extension, InstalledExtension> created = new EnumMap<>(Extension.class);

  private final DatabaseView database;

  public ExtensionCatalog(DatabaseView database) {
    this.database = database;
    names(database).installations().extensions().forEach(it -> created.put(it.extension(), it));
  }

  /// Returns null if the database lacks the extension. All tables are inspected only for an
  /// extension that was never created.
  private @Nullable InstalledExtension installed(Extension extension) {
    InstalledExtension found = created.get(extension);
    if (found != null
        || extension.isPermanent()
        || !database.extensionsInUse().contains(extension)) {
      return found;
    }
    long schema =
        database.schema(SystemSchemas.PUBLIC).map(DatabaseView.SchemaView::oid).orElse(0L);
    return new InstalledExtension(extension, schema, extension.comment(), 0);
  }

  private List<InstalledExtension> installed() {
    return Stream.of(Extension.values()).flatMap(it -> Stream.ofNullable(installed(it))).toList();
  }

  public static CatalogExtensions names(DatabaseView database) {
    return new CatalogExtensions(database.catalog(), database.id());
  }

  public static List<SystemTable> tables() {
    FixedTable permanent = new FixedTable("pg_extension");
    FixedTable methods = new FixedTable("pg_am");
    return List.of(
        table(
            "pg_am",
            (rows, database) -> {
              rows.addAll(methods.content());
              AccessMethods.OF_EXTENSIONS.forEach((name, extension) -> {
                if (new ExtensionCatalog(database).installed(extension) != null) {
                  rows.add()
                      .set("oid", AccessMethods.oid(name))
                      .set("amname", name)
                      .set("amtype", "i");
                }
              });
            }),
        table(
            "pg_extension",
            (rows, database) -> {
              rows.addAll(permanent.content());
              new ExtensionCatalog(database).fillInstalled(rows);
            }),
        table(
            "pg_available_extension_versions",
            (rows, database) -> new ExtensionCatalog(database).fillVersions(rows)),
        table(
            "pg_available_extensions",
            (rows, database) -> new ExtensionCatalog(database).fillAvailable(rows)));
  }

  static SystemTable table(String name, BiConsumer<RowSet, DatabaseView> filler) {
    return new ListedTable(name) {
      @Override
      public void fill(RowSet rows, DatabaseView database) {
        filler.accept(rows, database);
      }
    };
  }

  /// The oid must be above the system's range, or pg_dump would treat the extension as built in.
  @SuppressWarnings("EnumOrdinal")
  public static long oid(Extension extension) {
    return SyntheticOids.of(OID, extension.ordinal());
  }

  /// Returns the schema of the extension's objects (`pg_catalog` for null), or 0 if it is not
  /// installed.
  public long namespace(@Nullable Extension owner) {
    if (owner == null) {
      return SystemSchemas.PG_CATALOG_OID;
    }
    InstalledExtension found = installed(owner);
    return found == null
        ? 0
        : found.schemaId() == 0 ? SystemSchemas.PG_CATALOG_OID : found.schemaId();
  }

  public static @Nullable Extension ownerOfType(long oid) {
    SqlType type = SqlType.fromOid((int) oid, -1);
    return type == null ? null : Extension.of(type);
  }

  public static @Nullable Extension owner(FunctionCatalog.Entry entry) {
    Function function = entry.function();
    if (function != null) {
      return Extension.of(function);
    }
    // The support functions of a type belong to its extension.
    if (entry.name().endsWith("_typmod_in")) {
      SqlType modified = SqlType.fromName(entry.name().replace("_typmod_in", ""));
      return modified == null ? null : Extension.of(modified);
    }
    Extension ofResult = ownerOfType(entry.result());
    return ofResult != null || entry.arguments().isEmpty()
        ? ofResult
        : ownerOfType(entry.arguments().getFirst());
  }

  public static @Nullable Extension owner(FunctionCatalog.OperatorEntry entry) {
    return FunctionLibrary.functions(entry.name()).stream()
        .filter(it -> isEntryOf(it, entry))
        .findFirst()
        .map(Extension::of)
        .orElse(null);
  }

  /// Returns the function as its extension declares it, with the types that the extension has
  /// defined in this database.
  public static FunctionCatalog.Entry declared(FunctionCatalog.Entry entry, DatabaseView database) {
    Function function = entry.function();
    Extension owner = function == null ? null : Extension.of(function);
    if (function == null || owner == null || owner.definedTypes().isEmpty()) {
      return entry;
    }
    CatalogExtensions names = names(database);
    List<Long> arguments =
        Each.map(function.arguments(), it -> (long) names.declared(function, it).catalogOid());
    return new FunctionCatalog.Entry(
        entry.oid(),
        entry.name(),
        arguments,
        names.declaredResult(function).catalogOid(),
        entry.volatility(),
        entry.strict(),
        entry.returnsSet(),
        entry.kind(),
        entry.variadic(),
        entry.optional(),
        Each.map(arguments, it -> new Parameter("", "i", it, null)),
        function);
  }

  public static @Nullable Extension ownerOfFunction(long oid) {
    return owner(requireNonNull(FunctionCatalog.function(oid)));
  }

  /// Whether the extension has a function of this name in PostgreSQL, where it also has those that
  /// support its types, operators and indexes.
  public static boolean hasInPostgres(Extension extension, String function) {
    return ResourceLines.of("extension-members.txt").stream()
        .map(Texts::words)
        .anyMatch(it -> it.getFirst().equals(extension.sqlName()) && it.lastIndexOf(function) > 0);
  }

  public static @Nullable Extension ownerOfOperator(long oid) {
    return owner(requireNonNull(FunctionCatalog.operator(oid)));
  }

  /// The functions behind the casts of extensions, which take a value, a modifier and whether the
  /// cast is explicit. Each cast has the oid of its function.
  public static List<FunctionCatalog.Entry> castFunctions() {
    List<Long> rest = List.of((long) TypeKind.INT4.oid(), (long) TypeKind.BOOLEAN.oid());
    return FunctionCatalog.of(PostgresVersion.V15).functions().stream()
        .filter(it -> it.arguments().size() == 3 && it.arguments().subList(1, 3).equals(rest))
        .filter(it -> owner(it) != null)
        .toList();
  }

  /// Keeps the rows about built-in objects that the database has, and gives each its schema.
  ///
  /// @param rows with the object's oid in their first column
  /// @param schemaColumn the position of the schema's oid
  /// @param owners gives the extension that the object of an oid belongs to
  public List<List<@Nullable Object>> placed(
      List<List<@Nullable Object>> rows,
      int schemaColumn,
      LongFunction<@Nullable Extension> owners) {
    List<List<@Nullable Object>> placed = new ArrayList<>();
    for (List<@Nullable Object> row : rows) {
      Extension owner = owners.apply((Long) requireNonNull(row.getFirst()));
      if (owner == null) {
        placed.add(row);
      } else if (installed(owner) != null) {
        placed.add(new ArrayList<>(row));
        placed.getLast().set(schemaColumn, namespace(owner));
      }
    }
    return placed;
  }

  private void fillInstalled(RowSet rows) {
    for (InstalledExtension each : installed()) {
      Extension extension = each.extension();
      rows.add()
          .set("oid", oid(extension))
          .set("extname", extension.sqlName())
          .set(
              "extowner",
              database.roleOid(
                  new CatalogExtensions(database.catalog(), database.id()).owner(each)))
          .set("extnamespace", namespace(extension))
          .set("extrelocatable", true)
          .set("extversion", extension.version());
    }
  }

  private boolean isListed(Extension extension) {
    return extension == Extension.PLPGSQL || installed(extension) != null;
  }

  private void fillVersions(RowSet rows) {
    for (Extension extension : Extension.values()) {
      rows.add()
          .set("name", extension.sqlName())
          .set("version", extension.version())
          .set("installed", isListed(extension))
          .set("superuser", true)
          .set("trusted", true)
          .set("relocatable", extension != Extension.PLPGSQL)
          .set("schema", extension == Extension.PLPGSQL ? SystemSchemas.PG_CATALOG : null)
          .set(
              "requires",
              extension.required().isEmpty()
                  ? null
                  : ArrayValue.of(SqlType.NAME, Each.map(extension.required(), Extension::sqlName)))
          .set("comment", extension.comment());
    }
  }

  private void fillAvailable(RowSet rows) {
    for (Extension extension : Extension.values()) {

      rows.add()
          .set("name", extension.sqlName())
          .set("default_version", extension.version())
          .set("installed_version", isListed(extension) ? extension.version() : null)
          .set("comment", extension.comment());
    }
  }

  /// The rows of `pg_depend` that keep pg_dump from dumping the members one by one.
  public void addMembers(RowSet rows) {
    if (installed().isEmpty()) {
      return;
    }
    for (Member member : Member.ALL) {
      if (installed(member.owner()) != null) {
        addDependency(rows, member, "e");
      }
    }
    for (Extension extension : created.keySet()) {
      for (TypeDescriptor type : names(database).definedTypes(extension)) {
        addDependency(rows, new Member(TYPES, type.id(), extension), "e");
      }
      for (Extension required : extension.required()) {
        addDependency(rows, new Member(OID, oid(extension), required), "n");
      }
    }
  }

  private static void addDependency(RowSet rows, Member member, String kind) {
    rows.add()
        .set("classid", member.catalog())
        .set("objid", member.object())
        .set("refclassid", OID)
        .set("refobjid", oid(member.owner()))
        .set("deptype", kind);
  }

  /// A built-in object that belongs to an extension.
  private record Member(long catalog, long object, Extension owner) {
    static final List<Member> ALL = all();

    private static List<Member> all() {
      List<Member> members = new ArrayList<>();
      for (TypeKind kind : TypeKind.values()) {
        add(members, TYPES, kind.oid(), ownerOfType(kind.oid()));
        add(members, TYPES, kind.arrayOid(), ownerOfType(kind.arrayOid()));
      }
      FunctionCatalog.of(PostgresVersion.V15)
          .functions()
          .forEach(it -> add(members, FUNCTIONS, it.oid(), ExtensionCatalog.owner(it)));
      FunctionCatalog.operators()
          .forEach(it -> add(members, OPERATORS, it.oid(), ExtensionCatalog.owner(it)));
      castFunctions().forEach(it -> add(members, CASTS, it.oid(), ExtensionCatalog.owner(it)));
      for (OperatorClass each : OperatorClasses.all()) {
        Extension owner = Extension.named(each.extension());
        add(members, OPERATOR_CLASSES, AccessMethods.oid(each), owner);
        add(members, OPERATOR_FAMILIES, AccessMethods.oid(each), owner);
      }
      for (OrderedClass each : OrderedClass.OF_EXTENSIONS) {
        add(members, OPERATOR_CLASSES, each.oid(), each.extension());
        add(members, OPERATOR_FAMILIES, each.oid(), each.extension());
      }
      AccessMethods.OF_EXTENSIONS.forEach(
          (name, extension) -> add(members, ACCESS_METHODS, AccessMethods.oid(name), extension));
      add(members, DICTIONARIES, Configurations.UNACCENT.oid(), Extension.UNACCENT);
      add(members, TEMPLATES, DictionaryTemplate.UNACCENT.oid(), Extension.UNACCENT);

      return List.copyOf(members);
    }

    private static void add(
        List<Member> members, long catalog, long object, @Nullable Extension owner) {
      if (owner != null) {
        members.add(new Member(catalog, object, owner));
      }
    }
  }

  /// Returns the address of an extension's member, or of the extension if no system table lists the
  /// member.
  public static Address address(Referenced member) {
    Address whole = new Address(OID, oid(requireNonNull(member.extension())));
    return switch (member) {
      case Referenced.OfType it -> new Address(TYPES, it.type().oid());
      case Referenced.OfOperatorClass it ->
          new Address(OPERATOR_CLASSES, AccessMethods.oid(it.operatorClass()));
      case Referenced.OfSearchObject it -> new Address(DICTIONARIES, it.oid());
      case Referenced.OfFunction(Function function) when function.isOperator() ->
          FunctionCatalog.operators().stream()
              .filter(it -> isEntryOf(function, it))
              .findFirst()
              .map(it -> new Address(OPERATORS, it.oid()))
              .orElse(whole);
      case Referenced.OfFunction(Function function) ->
          FunctionCatalog.of(PostgresVersion.V15).functions().stream()
              .filter(it -> it.name().equals(function.name()) && function.equals(it.function()))
              .findFirst()
              .map(it -> new Address(FUNCTIONS, it.oid()))
              .orElse(whole);
      default -> whole;
    };
  }

  private static boolean isEntryOf(Function operator, FunctionCatalog.OperatorEntry entry) {
    return operator.name().equals(entry.name())
        && operator.arguments().getLast().oid() == entry.right()
        && (entry.left() == 0 || operator.arguments().getFirst().oid() == entry.left());
  }

  /// The oid of the system table that lists it.
  public static long catalogOf(SearchObject object) {
    return object instanceof DefinedDictionary ? DICTIONARIES : SearchCatalog.CONFIGURATIONS;
  }

  /// Whether the extension's objects are on the search path; true for null.
  public static boolean isVisible(@Nullable Extension owner, DatabaseView database) {
    return owner == null || names(database).qualifier(owner, database.searchPath()).isEmpty();
  }

  /// The name of an extension's type, with the schema unless the search path has it.
  public static String typeName(SqlType type, DatabaseView database) {
    Extension owner = Extension.of(type);
    return owner == null && type.user() == null
        ? TypeSpelling.reachable(type.displayName(), database::hidesType)
        : qualified(owner, type.displayName(), database);
  }

  /// Puts the extension's schema before the name unless the search path has it.
  ///
  /// @param owner null for an object of `pg_catalog`
  public static String qualified(@Nullable Extension owner, String name, DatabaseView database) {
    return (owner == null ? "" : names(database).qualifier(owner, database.searchPath())) + name;
  }
}
