package io.massifdb.expression.registry;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.aggregate.AggregateFunctions;
import io.massifdb.expression.aggregate.JsonAggregates;
import io.massifdb.expression.aggregate.TransitionFunctions;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.bit.BitFunctions;
import io.massifdb.expression.datatype.citext.CitextFunctions;
import io.massifdb.expression.datatype.composite.RecordFunctions;
import io.massifdb.expression.datatype.cube.CubeFunctions;
import io.massifdb.expression.datatype.cube.EarthFunctions;
import io.massifdb.expression.datatype.embedding.EmbeddingFunctions;
import io.massifdb.expression.datatype.geometry.ShapeFunctions;
import io.massifdb.expression.datatype.hstore.HstoreFunctions;
import io.massifdb.expression.datatype.intarray.IntArrayFunctions;
import io.massifdb.expression.datatype.ltree.LtreeFunctions;
import io.massifdb.expression.datatype.money.MoneyFunctions;
import io.massifdb.expression.datatype.network.Macaddr8Type;
import io.massifdb.expression.datatype.network.NetworkFunctions;
import io.massifdb.expression.datatype.range.RangeFunctions;
import io.massifdb.expression.datatype.search.SearchFunctions;
import io.massifdb.expression.datatype.xml.XmlType;
import io.massifdb.expression.function.CollationFunctions;
import io.massifdb.expression.function.ComparisonFunctions;
import io.massifdb.expression.function.EnumFunctions;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.SetFunctions;
import io.massifdb.expression.function.array.ArrayFunctions;
import io.massifdb.expression.function.array.ArrayOrders;
import io.massifdb.expression.function.crypto.CryptoFunctions;
import io.massifdb.expression.function.crypto.UuidFunctions;
import io.massifdb.expression.function.crypto.UuidVersions;
import io.massifdb.expression.function.datetime.DateTimeFunctions;
import io.massifdb.expression.function.datetime.OverlapsFunctions;
import io.massifdb.expression.function.datetime.ZonedAddition;
import io.massifdb.expression.function.datetime.ZonedTimeFunctions;
import io.massifdb.expression.function.format.FormattingFunctions;
import io.massifdb.expression.function.fuzzy.FuzzyFunctions;
import io.massifdb.expression.function.hash.PartitionHash;
import io.massifdb.expression.function.hash.PostgresHash;
import io.massifdb.expression.function.hash.Shards;
import io.massifdb.expression.function.json.JsonFunctions;
import io.massifdb.expression.function.json.JsonPathFunctions;
import io.massifdb.expression.function.json.JsonSetFunctions;
import io.massifdb.expression.function.math.ArithmeticFunctions;
import io.massifdb.expression.function.math.MathFunctions;
import io.massifdb.expression.function.math.RandomFunctions;
import io.massifdb.expression.function.math.SpecialFunctions;
import io.massifdb.expression.function.sqljson.SqlJsonFunctions;
import io.massifdb.expression.function.string.BinaryFunctions;
import io.massifdb.expression.function.string.IntegerBytes;
import io.massifdb.expression.function.string.PatternFunctions;
import io.massifdb.expression.function.string.StringFunctions;
import io.massifdb.expression.function.string.UnicodeFunctions;
import io.massifdb.expression.function.system.AdvisoryFunctions;
import io.massifdb.expression.function.system.CatalogFunctionSignatures;
import io.massifdb.expression.function.system.CatalogSetSignatures;
import io.massifdb.expression.function.system.HistoryFunctions;
import io.massifdb.expression.function.system.InformationFunctions;
import io.massifdb.expression.function.system.InputValidation;
import io.massifdb.expression.function.system.LargeObjectFunctions;
import io.massifdb.expression.function.system.MonitoringFunctions;
import io.massifdb.expression.function.system.NotificationFunctions;
import io.massifdb.expression.function.system.SessionFunctions;
import io.massifdb.expression.function.system.StatisticsImportFunctions;
import io.massifdb.expression.function.system.TypeMeasures;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.function.trigram.TrigramFunctions;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// All functions, operators and aggregates. [FunctionResolver] chooses among them by PostgreSQL's
/// rules.
public final class FunctionLibrary {
  private static final String OWN_SCHEMA = "pg_catalog.";
  private static final List<Function> ALL = all();
  private static final Map<String, List<Function>> BY_NAME = byName();
  private static final Map<String, Function> BY_SIGNATURE = bySignature();

  private FunctionLibrary() {}

  private static List<Function> all() {
    FunctionRegistry registry = new FunctionRegistry();
    ComparisonFunctions.register(registry);
    ArithmeticFunctions.register(registry);
    MathFunctions.register(registry);
    StringFunctions.register(registry);
    PatternFunctions.register(registry);
    BinaryFunctions.register(registry);
    DateTimeFunctions.register(registry);
    ZonedTimeFunctions.register(registry);
    NetworkFunctions.register(registry);
    FormattingFunctions.register(registry);
    ArrayFunctions.register(registry);
    JsonFunctions.register(registry);
    JsonSetFunctions.register(registry);
    JsonPathFunctions.register(registry);
    RecordFunctions.register(registry);
    OverlapsFunctions.register(registry);
    PostgresHash.register(registry);
    Shards.register(registry);
    // No new plan calls it, but format version 1 stored it in the checks of domains.
    registry
        .lax("massif_case_operand(anyelement) anyelement", (a, _) -> a[0])
        .with(Function.Flag.VOLATILE, Function.Flag.NO_EFFECT);
    SessionFunctions.register(registry);
    AdvisoryFunctions.register(registry);
    LargeObjectFunctions.register(registry);
    NotificationFunctions.register(registry);
    CatalogFunctionSignatures.register(registry);
    StatisticsImportFunctions.register(registry);
    CatalogSetSignatures.register(registry);
    MonitoringFunctions.register(registry);
    HistoryFunctions.register(registry);
    TypeMeasures.register(registry);
    SetFunctions.register(registry);
    EnumFunctions.register(registry);
    AggregateFunctions.register(registry);
    PartitionHash.register(registry);
    ComparisonFunctions.registerDataTypes(registry);
    BitFunctions.register(registry);
    RangeFunctions.register(registry);
    MoneyFunctions.register(registry);
    CollationFunctions.register(registry);
    Macaddr8Type.register(registry);
    XmlType.register(registry);
    ShapeFunctions.register(registry);
    registry.extension(Extension.CITEXT, CitextFunctions::register);
    SearchFunctions.register(registry);
    registry.extension(Extension.PG_TRGM, TrigramFunctions::register);
    registry.extension(Extension.UNACCENT, SearchFunctions::registerUnaccent);
    registry.extension(Extension.HSTORE, HstoreFunctions::register);
    registry.extension(Extension.LTREE, LtreeFunctions::register);
    registry.extension(Extension.PGCRYPTO, CryptoFunctions::register);
    registry.extension(Extension.UUID_OSSP, UuidFunctions::register);
    registry.extension(Extension.VECTOR, EmbeddingFunctions::register);
    registry.addedFromHereOn();
    TransitionFunctions.register(registry);
    InformationFunctions.register(registry);
    ComparisonFunctions.registerBytewise(registry);
    NetworkFunctions.registerBits(registry);
    PatternFunctions.registerEscapes(registry);
    PartitionHash.registerHashes(registry);
    ShapeFunctions.registerClosest(registry);
    CollationFunctions.registerVersions(registry);
    UuidVersions.register(registry);
    RandomFunctions.register(registry);
    SpecialFunctions.register(registry);
    ArrayOrders.register(registry);
    ZonedAddition.register(registry);
    UnicodeFunctions.register(registry);
    IntegerBytes.register(registry);
    InputValidation.register(registry);
    SqlJsonFunctions.register(registry);
    JsonAggregates.register(registry);
    registry.extension(Extension.FUZZYSTRMATCH, FuzzyFunctions::register);
    registry.extension(Extension.INTARRAY, IntArrayFunctions::register);
    registry.extension(Extension.TABLEFUNC, TableFunctions::register);
    registry.extension(Extension.CUBE, CubeFunctions::register);
    registry.extension(Extension.EARTHDISTANCE, EarthFunctions::register);
    List<Function> functions = new ArrayList<>(registry.build());
    functions.addAll(DerivedFunctions.of(functions));
    return List.copyOf(functions);
  }

  private static Map<String, List<Function>> byName() {
    Map<String, List<Function>> names = new LinkedHashMap<>();
    for (Function function : ALL) {
      names.computeIfAbsent(function.name(), _ -> new ArrayList<>()).add(function);
    }
    return names;
  }

  private static Map<String, Function> bySignature() {
    Map<String, Function> signatures = new LinkedHashMap<>();
    for (Function function : ALL) {
      Function before = signatures.put(function.signature(), function);
      if (before != null) {
        throw new AssertionError("two entries " + function.signature());
      }
    }
    return signatures;
  }

  /// The name of the function that gives a set as an array.
  public static String asArray(String setReturning) {
    return setReturning + DerivedFunctions.ROWS;
  }

  /// The function that gives the set of a routine as an array.
  public static Function asArray(Function set) {
    return DerivedFunctions.asArray(set, (Function.SetReturning) set.implementation());
  }

  /// The name of the function that takes the arguments behind VARIADIC as an array.
  public static String overArray(String variadic) {
    return variadic + DerivedFunctions.VARIADIC;
  }

  /// The function that makes an explicit cast; null unless the library has one for these types.
  public static @Nullable Function cast(SqlType from, SqlType to) {
    return registered(FunctionRegistry.castName(to)).stream()
        .filter(it -> it.arguments().getFirst().sameKind(from) && it.result().sameKind(to))
        .findFirst()
        .orElse(null);
  }

  /// Whether SQL reaches the function by its syntax only, and no catalog lists it.
  public static boolean isInternal(Function function) {
    return isInternal(function.name());
  }

  public static boolean isInternal(String name) {
    return DerivedFunctions.isOne(name);
  }

  /// Every registered entry, in the order of registration. [SupportFunctions] are not among them.
  public static List<Function> functions() {
    return ALL;
  }

  public static List<Function> functions(String name) {
    List<Function> registered = registered(name);
    return registered.isEmpty() && !Function.isOperator(name)
        ? SupportFunctions.named(name)
        : registered;
  }

  static List<Function> registered(String name) {
    return BY_NAME.getOrDefault(name.equals("!=") ? "<>" : name, List.of());
  }

  /// Whether a function of that name may give another value at each call.
  public static boolean isVolatile(String name) {
    return functions(name).stream().anyMatch(Function::isVolatile);
  }

  /// Chooses the entry for a call. Null when none fits; an ambiguous call throws 42725.
  public static @Nullable ResolvedFunction resolve(String name, List<SqlType> arguments) {
    return CollationDerivation.isNeeded(arguments)
        ? Resolutions.collated(name, arguments)
        : Resolutions.of(name, arguments);
  }

  /// As [#resolve], but throws [#undefined] when none fits.
  public static ResolvedFunction resolveOrThrow(String name, List<SqlType> arguments) {
    ResolvedFunction resolved = resolve(name, arguments);
    if (resolved == null) {
      throw undefined(name, arguments);
    }
    return resolved;
  }

  /// Returns the error for a call that matches no entry: 0A000 if PostgreSQL has such a function or
  /// operator, else 42883.
  ///
  /// @param name with its schema, if the call has one
  public static SqlException undefined(String name, List<SqlType> arguments) {
    List<String> types = arguments.stream().map(FunctionLibrary::argumentName).toList();
    String simple = name.startsWith(OWN_SCHEMA) ? name.substring(OWN_SCHEMA.length()) : name;
    if (OmittedFunctions.take(simple, arguments)) {
      return new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          Function.isOperator(name)
              ? "operator is not supported: " + operation(name, types)
              : "function " + name + "(" + String.join(", ", types) + ") is not supported",
          null,
          arguments.contains(SqlType.XID)
              ? "An xid such as xmin has no order or time. Use a column with the time of the"
                  + " change."
              : null);
    }
    if (!Function.isOperator(name)) {
      return new SqlException(
          SqlState.UNDEFINED_FUNCTION,
          "function " + name + "(" + String.join(", ", types) + ") does not exist",
          null,
          "No function matches the given name and argument types. You might need to add explicit"
              + " type casts.");
    }
    return new SqlException(
        SqlState.UNDEFINED_FUNCTION,
        "operator does not exist: " + operation(name, types),
        null,
        types.size() == 1
            ? "No operator matches the given name and argument type. You might need to add an"
                + " explicit type cast."
            : "No operator matches the given name and argument types. You might need to add"
                + " explicit type casts.");
  }

  private static String operation(String symbol, List<String> types) {
    return types.size() == 1
        ? symbol + " " + types.get(0)
        : types.get(0) + " " + symbol + " " + types.get(1);
  }

  private static String argumentName(SqlType type) {
    return type.kind() == TypeKind.CHAR ? "character" : type.displayName();
  }

  public static Function bySignature(String signature) {
    Function function = BY_SIGNATURE.get(signature);
    if (function == null) {
      function = RoutineFunctions.bySignature(signature);
    }
    if (function == null && signature.indexOf('(') > 0) {
      function =
          functions(signature.substring(0, signature.indexOf('('))).stream()
              .filter(it -> it.signature().equals(signature))
              .findFirst()
              .orElse(null);
    }
    if (function == null) {
      throw new SqlException(
          SqlState.UNDEFINED_FUNCTION, "function " + signature + " does not exist on this node");
    }
    return function;
  }
}
