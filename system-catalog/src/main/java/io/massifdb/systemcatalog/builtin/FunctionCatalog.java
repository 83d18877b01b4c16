package io.massifdb.systemcatalog.builtin;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.registry.ExtensionOperators;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.FunctionResolver;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.registry.PostgresListing.Operator;
import io.massifdb.expression.registry.PostgresSignature;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.systemcatalog.listing.ResourceLines;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The built-in functions and operators as the catalog of one version shows them. Each signature of
/// PostgreSQL that a call can use has PostgreSQL's oid and parameters. The library's other entries
/// have oids of their own ([OwnOids]).
///
/// The catalog of 15 leaves out the functions of later versions, although they can be called. A
/// migration that asks for `uuidv7` before it creates its own therefore gets the same answer as
/// ever.
public final class FunctionCatalog {
  /// The functions of users' types, of ranges, of languages and of the text search parser.
  private static final Pattern SUPPORT =
      Pattern.compile(
          "(enum|domain|range|multirange)_(in|out|recv|send)|\\w+range_(canonical|subdiff)|fmgr_\\w+_validator|prsd_\\w+");

  /// The binder turns these into other calls once it knows their column definition lists.
  private static final Set<String> OF_BINDER =
      Set.of("json_to_record", "json_to_recordset", "jsonb_to_record", "jsonb_to_recordset");

  /// A function.
  ///
  /// @param variadic the type of each further argument; 0 if it takes none
  /// @param function null for a cast, a window function, and what only the catalog itself mentions,
  ///   such as the input function of a type
  public record Entry(
      long oid,
      String name,
      List<Long> arguments,
      long result,
      String volatility,
      boolean strict,
      boolean returnsSet,
      String kind,
      long variadic,
      int optional,
      List<Parameter> parameters,
      @Nullable Function function) {}

  /// An operator; the left type is 0 for a prefix operator.
  public record OperatorEntry(
      long oid,
      String name,
      long left,
      long right,
      long result,
      long commutator,
      long negator,
      boolean canHash,
      boolean canMerge,
      long function) {}

  /// No built-in function has an oid from here on.
  private static final long OIDS_END = 10_000;

  private static final Map<PostgresVersion, FunctionCatalog> VERSIONS = new ConcurrentHashMap<>();
  private static final List<OperatorEntry> OPERATORS = operatorEntries();
  private static final Map<Long, OperatorEntry> OPERATORS_BY_OID =
      OPERATORS.stream().collect(Collectors.toMap(OperatorEntry::oid, it -> it));

  private final PostgresVersion version;
  private final Map<Long, Entry> ofPostgres;
  private final Map<Long, Entry> shown;
  private final Map<String, List<Entry>> byName;

  private FunctionCatalog(PostgresVersion version) {
    this.version = version;
    this.ofPostgres = postgresFunctions(version);
    this.shown = entries();
    this.byName =
        Stream.concat(shown.values().stream(), ofPostgres.values().stream())
            .collect(Collectors.groupingBy(Entry::name, Collectors.toUnmodifiableList()));
  }

  public static FunctionCatalog of(PostgresVersion version) {
    return VERSIONS.computeIfAbsent(version, FunctionCatalog::new);
  }

  /// The catalogs from the oldest on. Each is built when the stream reaches it.
  private static Stream<FunctionCatalog> all() {
    return Stream.of(PostgresVersion.values()).map(FunctionCatalog::of);
  }

  public List<Entry> functions() {
    return List.copyOf(shown.values());
  }

  public static List<OperatorEntry> operators() {
    return OPERATORS;
  }

  public static @Nullable OperatorEntry operator(long oid) {
    return OPERATORS_BY_OID.get(oid);
  }

  /// The function as the oldest version that has the oid shows it.
  public static @Nullable Entry function(long oid) {
    return oid >= OIDS_END
        ? null
        : all().map(it -> it.listed(oid)).filter(Objects::nonNull).findFirst().orElse(null);
  }

  /// The function as this version shows it, or else as another does.
  public @Nullable Entry find(long oid) {
    Entry listed = listed(oid);
    return listed == null ? function(oid) : listed;
  }

  private @Nullable Entry listed(long oid) {
    Entry own = shown.get(oid);
    return own == null ? ofPostgres.get(oid) : own;
  }

  public List<Entry> named(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /// The functions of a name in the oldest version that has any.
  public static List<Entry> namedInAnyVersion(String name) {
    return all()
        .map(it -> it.named(name))
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /// The oid of the function that takes these types, or else of the first of that name; 0 if there
  /// is none.
  public static long oid(String name, List<SqlType> types) {
    List<Long> oids = Each.map(types, type -> (long) type.oid());
    List<Entry> named = namedInAnyVersion(name);
    return Stream.concat(named.stream().filter(it -> it.arguments().equals(oids)), named.stream())
        .mapToLong(Entry::oid)
        .findFirst()
        .orElse(0);
  }

  /// Whether PostgreSQL or the library has more than one function of this name.
  public boolean isOverloaded(String name) {
    return named(name).stream().map(Entry::oid).distinct().count() > 1;
  }

  private static Map<Long, Entry> postgresFunctions(PostgresVersion version) {
    Map<Long, Entry> functions = new LinkedHashMap<>();
    Stream.concat(
            PostgresListing.functions(version).stream(),
            ResourceLines.of("extension-functions.txt").stream().map(PostgresListing::parse))
        .forEach(it -> functions.put(it.oid(), entry(it, null)));
    return functions;
  }

  private Map<Long, Entry> entries() {
    Map<Long, Entry> entries = new LinkedHashMap<>();
    for (PostgresSignature signature : PostgresListing.functions(version)) {
      List<SqlType> types = signature.types();
      if (types == null) {
        continue;
      }
      Function function = resolve(signature.name(), types);
      if (isOfBinder(signature, types, function)) {
        entries.put(signature.oid(), entry(signature, null));
      } else if (function != null) {
        entries.put(signature.oid(), entry(signature, function));
      }
    }
    OwnOids own = new OwnOids("own-functions.txt");
    for (Function function : FunctionLibrary.functions()) {
      if (!function.isOperator()
          && has(function)
          && !FunctionLibrary.isInternal(function)
          && !isOfPostgres(function)) {
        long oid = own.of(function);
        entries.put(oid, entry(oid, function));
      }
    }
    for (Function function : ExtensionOperators.standIns()) {
      long oid = own.of(function);
      entries.put(oid, entry(oid, function));
    }
    ioFunctions().forEach(entry -> entries.putIfAbsent(entry.oid(), entry));
    supportFunctions().forEach(entry -> entries.putIfAbsent(entry.oid(), entry));
    castFunctions().forEach(entry -> entries.putIfAbsent(entry.oid(), entry));
    return entries;
  }

  private boolean has(Function function) {
    return version.listsLaterObjects() || !function.isNewerThan15();
  }

  /// Whether this version has the signature, or has renamed or extended it since 15.
  private boolean isOfPostgres(Function function) {
    return Stream.of(PostgresVersion.V15, version)
        .flatMap(it -> PostgresListing.functions(function.name(), it).stream())
        .anyMatch(it -> function.arguments().equals(it.types()));
  }

  /// The library's entry for a call with these declared types; null if there is none.
  private @Nullable Function resolve(String name, List<SqlType> types) {
    List<Function> all = Each.filter(FunctionLibrary.functions(name), this::has);
    for (Function function : all) {
      if (function.arguments().equals(types)) {
        return function;
      }
    }
    try {
      ResolvedFunction resolved =
          FunctionResolver.resolve(
              Each.filter(all, it -> it.origin().equals(Function.Origin.BUILT_IN)),
              Each.map(types, Polymorphism::sample));
      return resolved == null ? null : resolved.function();
    } catch (SqlException _) {
      // The call is ambiguous, so no client can use this signature.
      return null;
    }
  }

  /// Window functions, hypothetical-set aggregates and casts have no entry in the library.
  private static boolean isOfBinder(
      PostgresSignature signature, List<SqlType> types, @Nullable Function function) {
    String name = signature.name();
    SqlType target = function == null && types.size() == 1 ? SqlType.fromName(name) : null;
    return OF_BINDER.contains(name)
        || Each.any(PostgresListing.functions(name), it -> it.kind().equals("w"))
        || (target != null
            && (Casts.context(types.getFirst(), target) != null
                || FunctionLibrary.cast(types.getFirst(), target) != null));
  }

  /// The library says how the function behaves. Strictness means nothing without arguments.
  private static Entry entry(PostgresSignature signature, @Nullable Function function) {
    return new Entry(
        signature.oid(),
        signature.name(),
        signature.arguments(),
        function == null || function.result().kind().isPolymorphic()
            ? signature.result()
            : function.result().oid(),
        function == null ? signature.volatility() : volatility(function),
        (function == null || signature.arguments().isEmpty())
            ? signature.strict()
            : function.isStrict(),
        function == null ? signature.returnsSet() : function.kind() == Function.Kind.SET_RETURNING,
        signature.kind(),
        signature.variadic(),
        signature.optional(),
        signature.parameters(),
        function);
  }

  private static Entry entry(long oid, Function function) {
    List<Long> arguments = Each.map(function.arguments(), type -> (long) type.oid());
    List<Parameter> parameters = new ArrayList<>();
    for (long type : arguments) {
      boolean last = parameters.size() == arguments.size() - 1;
      parameters.add(new Parameter("", last && function.variadic() ? "v" : "i", type, null));
    }
    return new Entry(
        oid,
        function.name(),
        arguments,
        function.result().oid(),
        volatility(function),
        function.isStrict(),
        function.kind() == Function.Kind.SET_RETURNING,
        function.kind() == Function.Kind.AGGREGATE ? "a" : "f",
        function.variadic() ? arguments.getLast() : 0,
        function.optional(),
        List.copyOf(parameters),
        function);
  }

  private static String volatility(Function function) {
    return function.isVolatile() ? "v" : function.isStable() ? "s" : "i";
  }

  private List<Entry> ioFunctions() {
    List<Entry> found = new ArrayList<>();
    List<SystemColumn> columns = TypeCatalog.TYPES.columns();
    for (List<@Nullable Object> row : TypeCatalog.TYPES.content()) {
      for (int i = 0; i < columns.size(); i++) {
        if (columns.get(i).type().equals(SqlType.REGPROC) && row.get(i) instanceof Long oid) {
          Entry entry = ofPostgres.get(oid);
          if (entry != null) {
            found.add(entry);
          }
        }
      }
    }
    return found;
  }

  /// The other functions that columns of the catalog refer to, and that no call can use.
  private Stream<Entry> supportFunctions() {
    Set<String> operators = new HashSet<>();
    for (Function function : Each.filter(FunctionLibrary.functions(), Function::isOperator)) {
      operators.add(function.name() + Each.map(function.arguments(), type -> (long) type.oid()));
    }
    return Stream.concat(
        ofPostgres.values().stream().filter(it -> SUPPORT.matcher(it.name()).matches()),
        PostgresListing.operators().stream()
            .filter(it -> operators.contains(it.name() + it.operands()))
            .flatMap(it -> Stream.ofNullable(ofPostgres.get(it.function()))));
  }

  private Stream<Entry> castFunctions() {
    return ResourceLines.of("pg_cast.txt").stream()
        .flatMap(line -> Stream.ofNullable(ofPostgres.get(Long.valueOf(line.split("\t", -1)[3]))));
  }

  private static List<OperatorEntry> operatorEntries() {
    Map<String, Operator> postgres = new LinkedHashMap<>();
    PostgresListing.operators().forEach(it -> postgres.put(it.name() + it.operands(), it));
    List<OperatorEntry> operators = new ArrayList<>();
    OwnOids own = new OwnOids("own-operators.txt");
    for (Function function : FunctionLibrary.functions()) {
      List<Long> operands = Each.map(function.arguments(), type -> (long) type.oid());
      if (!function.isOperator() || operands.isEmpty() || operands.size() > 2) {
        continue;
      }
      Operator known = postgres.remove(function.name() + operands);
      operators.add(
          known != null
              ? entry(known)
              : new OperatorEntry(
                  own.of(function),
                  function.name(),
                  operands.size() == 2 ? operands.getFirst() : 0,
                  operands.getLast(),
                  function.result().oid(),
                  0,
                  0,
                  false,
                  false,
                  0));
    }
    // The library converts an operand for these, as for `date < timestamp`.
    postgres.values().stream()
        .filter(it -> of(PostgresVersion.V15).shown.containsKey(it.function()))
        .forEach(it -> operators.add(entry(it)));
    return operators;
  }

  private static OperatorEntry entry(Operator operator) {
    return new OperatorEntry(
        operator.oid(),
        operator.name(),
        operator.left(),
        operator.right(),
        operator.result(),
        operator.commutator(),
        operator.negator(),
        operator.canHash(),
        operator.canMerge(),
        operator.function());
  }
}
