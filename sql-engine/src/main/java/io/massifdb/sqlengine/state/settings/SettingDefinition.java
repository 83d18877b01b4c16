package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.IntervalStyle;
import io.massifdb.expression.datetime.TimeZoneSetting;
import io.massifdb.expression.function.trigram.Similarity;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.kvapi.trace.TraceParent;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A run-time setting that SET, SHOW and `pg_settings` know.
///
/// @param key the name in lower case
/// @param reported whether the client is told of each change (ParameterStatus)
/// @param unit the unit of a bare number, `ms` or `kB`; null for none
public record SettingDefinition(
    String name,
    String key,
    Kind kind,
    String defaultValue,
    boolean reported,
    @Nullable String unit,
    String description) {

  public static final String SLOW_STATEMENTS = "log_min_duration_statement";
  public static final String DEFAULT_TENANT_GROUP = "default_tenant_group";
  public static final String SELF_GRANT = "createrole_self_grant";
  public static final String MAX_PREPARED = "max_prepared_transactions";
  public static final String ROLE = "role";
  public static final String SESSION = "session_authorization";
  public static final String REPORT_TRANSACTION_TOKEN = "massif.report_transaction_token";
  public static final String TRANSACTION_TOKEN = "massif.transaction_token";
  public static final String PLAN_CACHE_MODE = "plan_cache_mode";
  public static final String SCRAM_ITERATIONS = "scram_iterations";
  public static final String TRACE_PARENT = "traceparent";

  /// Identifiers with dots between them.
  private static final Pattern CUSTOM_NAME =
      Pattern.compile("(?!\\.)(?:(?:^|\\.)[a-zA-Z_\\P{ASCII}][\\w$\\P{ASCII}]*+){2,}+");

  private static final Pattern RESERVED_PREFIX = Pattern.compile("(?i)(hnsw|ivfflat)\\.");

  enum Kind {
    TEXT("string"),
    BOOLEAN("bool"),
    INTEGER("integer"),
    ENCODING("string"),
    TIME_ZONE("string"),
    DATE_STYLE("string"),
    INTERVAL_STYLE("enum"),
    BYTEA_OUTPUT("enum"),
    SEARCH_CONFIGURATION("string"),
    FRACTION("real"),
    FLOAT_DIGITS("integer"),
    ISOLATION("enum"),
    MESSAGE_LEVEL("enum"),
    COMMIT_LEVEL("enum"),
    XML_OPTION("enum"),
    TABLESPACE("string"),
    ACCESS_METHOD("string"),
    TRACE_PARENT("string"),
    TENANT_GROUP("string"),
    MEMBERSHIP_OPTIONS("string"),
    /// A [PostgresSetting], which has a type of its own.
    POSTGRES("string"),
    /// Known, shown, not changeable.
    FIXED("string");

    private final String shownType;

    Kind(String shownType) {
      this.shownType = shownType;
    }
  }

  private static final Map<String, SettingDefinition> ALL = new TreeMap<>();

  /// Keyed by the names both as written here and in lower case, since each statement looks up a
  /// dozen.
  private static final Map<String, SettingDefinition> BY_SPELLING = new HashMap<>();

  static {
    fixed("server_version", PostgresVersion.DEFAULT.release(), true, "Server version");
    fixed(
        "server_version_num",
        Integer.toString(PostgresVersion.DEFAULT.number()),
        false,
        "Server version as a number");
    fixed("server_encoding", "UTF8", true, "Server encoding");
    fixed("integer_datetimes", "on", true, "Dates are integers");
    fixed("in_hot_standby", "off", true, "Never a standby");
    fixed("is_superuser", "on", true, "Whether the user is a superuser");
    define("session_authorization", Kind.TEXT, "massif", true, null, "The session's user");
    define("role", Kind.TEXT, "none", false, null, "The current role of the session");
    fixed("max_identifier_length", "63", false, "Longest identifier in bytes");
    fixed("max_function_args", "100", false, "Kept for clients that ask");
    fixed("max_index_keys", "32", false, "Most columns of an index");
    fixed("block_size", "8192", false, "Kept for clients that ask");
    fixed("lc_collate", "C", false, "The database's datcollate");
    fixed("lc_ctype", "C.UTF-8", false, "The database's datctype");
    fixed("data_directory_mode", "0700", false, "Kept for clients that ask");
    for (ServerSetting setting : ServerSettings.all()) {
      define(
          setting.name(),
          Kind.FIXED,
          setting.value(),
          false,
          setting.unit(),
          setting.description());
    }
    define("client_encoding", Kind.ENCODING, "UTF8", true, null, "Encoding of the client");
    define("DateStyle", Kind.DATE_STYLE, "ISO, MDY", true, null, "Form of dates");
    define("IntervalStyle", Kind.INTERVAL_STYLE, "postgres", true, null, "Form of intervals");
    define("TimeZone", Kind.TIME_ZONE, "UTC", true, null, "Time zone of the session");
    define("application_name", Kind.TEXT, "", true, null, "Name the client gives itself");
    define(
        "standard_conforming_strings",
        Kind.BOOLEAN,
        "on",
        true,
        null,
        "Off: a backslash escapes in every string that the client sends");
    define(
        "transform_null_equals", Kind.BOOLEAN, "off", false, null, "On: x = NULL means x IS NULL");
    define(
        "default_transaction_read_only",
        Kind.BOOLEAN,
        "off",
        true,
        null,
        "New transactions only read");
    define(
        "default_transaction_isolation",
        Kind.ISOLATION,
        "serializable",
        false,
        null,
        "Level of new transactions");
    define("default_transaction_deferrable", Kind.BOOLEAN, "off", false, null, "No effect");
    define(
        "transaction_isolation",
        Kind.ISOLATION,
        "serializable",
        false,
        null,
        "Level of this transaction");
    define(
        "transaction_read_only", Kind.BOOLEAN, "off", false, null, "This transaction only reads");
    define(
        "search_path",
        Kind.TEXT,
        "\"$user\", public",
        false,
        null,
        "Schemas searched for unqualified names");
    define(
        "client_min_messages",
        Kind.MESSAGE_LEVEL,
        "notice",
        false,
        null,
        "Lowest message level that is sent to the client");
    define(
        "extra_float_digits",
        Kind.FLOAT_DIGITS,
        "1",
        false,
        null,
        "Above 0, floats print as their shortest exact text");
    define(
        Configurations.SETTING,
        Kind.SEARCH_CONFIGURATION,
        Configurations.DEFAULT,
        false,
        null,
        "Configuration of text search functions that name none");
    for (Similarity measure : Similarity.values()) {
      define(
          measure.setting(),
          Kind.FRACTION,
          measure.defaultThreshold(),
          false,
          null,
          "Least similarity that the operator accepts");
    }
    define("bytea_output", Kind.BYTEA_OUTPUT, "hex", false, null, "Form of bytea");
    define(
        "statement_timeout",
        Kind.INTEGER,
        "0",
        false,
        "ms",
        "Longest time of a statement; 0 = none");
    define(
        "transaction_timeout",
        Kind.INTEGER,
        "0",
        false,
        "ms",
        "Longest time of a transaction, after which the session ends; 0 = none");
    define(
        "idle_session_timeout",
        Kind.INTEGER,
        "0",
        false,
        "ms",
        "Longest idle time outside a transaction, after which the session ends; 0 = none");
    define(
        REPORT_TRANSACTION_TOKEN,
        Kind.BOOLEAN,
        "off",
        false,
        null,
        "Tell the token of a transaction as soon as it has one");
    fixed(TRANSACTION_TOKEN, "", false, "Token of this transaction, once it has written");
    define("lock_timeout", Kind.INTEGER, "0", false, "ms", "Longest wait for a lock; 0 = none");
    define(
        "idle_in_transaction_session_timeout",
        Kind.INTEGER,
        "0",
        false,
        "ms",
        "Longest idle time in a transaction, after which the session ends; 0 = none");
    define(
        "check_function_bodies",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Check the body of a routine when it is defined");
    define("synchronize_seqscans", Kind.BOOLEAN, "on", false, null, "No effect");
    define(
        "row_security",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "When off, a statement that policies would restrict fails");
    define(
        "synchronous_commit", Kind.COMMIT_LEVEL, "on", false, null, "Commits are always durable");
    define("xmloption", Kind.XML_OPTION, "content", false, null, "What text is valid as xml");
    define("default_tablespace", Kind.TABLESPACE, "", false, null, "No effect");
    define(
        DEFAULT_TENANT_GROUP,
        Kind.TENANT_GROUP,
        "",
        false,
        null,
        "The tenant_group of new partitioned tables that name none");
    define(
        SELF_GRANT,
        Kind.MEMBERSHIP_OPTIONS,
        "",
        false,
        null,
        "Options, of set and inherit, with which a role joins the roles that it creates");
    define("default_table_access_method", Kind.ACCESS_METHOD, "heap", false, null, "No effect");
    define(
        "work_mem",
        Kind.INTEGER,
        "65536",
        false,
        "kB",
        "Memory of one sort or hash table before it goes to disk; at most a quarter of"
            + " query_memory_limit");
    define(
        "query_memory_limit",
        Kind.INTEGER,
        "262144",
        false,
        "kB",
        "Memory of one query, above which it ends");
    define("geqo", Kind.BOOLEAN, "on", false, null, "No effect");
    define("jit", Kind.BOOLEAN, "off", false, null, "No effect");
    define(
        "join_reorder_limit",
        Kind.INTEGER,
        "8",
        false,
        null,
        "Joins of more tables than this are ordered greedily");
    define("enable_indexscan", Kind.BOOLEAN, "on", false, null, "Secondary indexes may be read");
    for (String name :
        List.of("seqscan", "indexonlyscan", "bitmapscan", "sort", "hashagg", "nestloop")) {
      define("enable_" + name, Kind.BOOLEAN, "on", false, null, "No effect");
    }
    define("enable_hashjoin", Kind.BOOLEAN, "on", false, null, "Joins may hash");
    define(
        "enable_mergejoin",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Joins may merge inputs that are sorted by the join keys");
    define(
        "enable_lookupjoin",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Joins may fetch rows of the right side by their keys");
    define(
        "enable_rowgoal",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Joins, groups and windows may be planned to stop early for a LIMIT");
    define(
        "enable_decorrelation",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Correlated sub-queries may become joins");
    define(
        "enable_partialaggregate",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Ranges may aggregate their rows before they answer");
    define(
        "enable_flows",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Joins, sorts and aggregations may run on the nodes of a scan");
    define("flow_min_rows", Kind.INTEGER, "10000", false, null, "Scans of fewer rows get no flows");
    define(
        "shuffle_min_rows",
        Kind.INTEGER,
        "50000",
        false,
        null,
        "Joins with a side of fewer rows, and aggregations with fewer groups, are not shuffled");
    define(
        "auto_parameterize",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Simple statements that differ in constants only share a plan");
    define(
        "speculative_locks",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "Plain reads in a transaction take locks that make conflicts less likely");
    define(
        "repeat_transactions",
        Kind.BOOLEAN,
        "on",
        false,
        null,
        "After a conflict, a transaction runs again and goes on if its results so far are the"
            + " same");
    for (PostgresSetting setting : PostgresSetting.all()) {
      String description =
          setting.supported() == null ? "No effect" : "Other behaviour is not supported";
      define(
          setting.name(),
          Kind.POSTGRES,
          setting.defaultValue(),
          false,
          setting.unit(),
          description);
      if (!setting.isListed()) {
        ALL.remove(setting.name());
      }
    }
    define(
        SLOW_STATEMENTS,
        Kind.POSTGRES,
        "-1",
        false,
        "ms",
        "Log statements that take at least this long; -1 = none. Superusers only");
    define(
        PLAN_CACHE_MODE,
        Kind.POSTGRES,
        "auto",
        false,
        null,
        "Whether plans depend on the values of parameters: auto, force_generic_plan or"
            + " force_custom_plan");
    define(
        SCRAM_ITERATIONS,
        Kind.POSTGRES,
        "4096",
        false,
        null,
        "Iterations with which a new password is hashed");
    define(
        VectorClasses.EF_SEARCH,
        Kind.POSTGRES,
        "40",
        false,
        null,
        "Width of a search of a vector index; more gives a higher recall");
    define(
        VectorClasses.PROBES,
        Kind.POSTGRES,
        "1",
        false,
        null,
        "A search of an ivfflat index reads at least this share of it, counted in its lists");
    define(
        TRACE_PARENT,
        Kind.TRACE_PARENT,
        "",
        false,
        null,
        "W3C trace context that statements continue");
  }

  private static void fixed(String name, String value, boolean reported, String description) {
    define(name, Kind.FIXED, value, reported, null, description);
  }

  private static void define(
      String name,
      Kind kind,
      String value,
      boolean reported,
      @Nullable String unit,
      String description) {
    String key = name.toLowerCase(Locale.ROOT);
    SettingDefinition defined =
        new SettingDefinition(name, key, kind, value, reported, unit, description);
    ALL.put(key, defined);
    BY_SPELLING.put(key, defined);
    BY_SPELLING.put(name, defined);
  }

  public static List<SettingDefinition> all() {
    return List.copyOf(ALL.values());
  }

  public static @Nullable SettingDefinition find(String name) {
    SettingDefinition found = BY_SPELLING.get(name);
    return found != null ? found : BY_SPELLING.get(name.toLowerCase(Locale.ROOT));
  }

  boolean isReportedAt(PostgresVersion version) {
    return reported
        || (version.reportsLaterSettings()
            && (key.equals("search_path") || key.equals(SCRAM_ITERATIONS)));
  }

  /// For the kind [Kind#POSTGRES].
  PostgresSetting postgres() {
    return Objects.requireNonNull(PostgresSetting.find(name));
  }

  /// Null unless it is one of PostgreSQL's server.
  @Nullable ServerSetting server() {
    return kind == Kind.FIXED ? ServerSettings.find(key) : null;
  }

  /// For the kind [Kind#FIXED].
  ServerSetting.Context fixedContext() {
    ServerSetting server = server();
    return server == null ? ServerSetting.Context.INTERNAL : server.context();
  }

  String shownType() {
    ServerSetting server = server();
    if (server != null) {
      return server.type();
    }
    return kind == Kind.POSTGRES ? postgres().type() : kind.shownType;
  }

  /// Returns the value as it will be shown. Throws 22023 if it is invalid.
  String normalise(String value) {
    return normalise(value, defaultValue);
  }

  /// Normalises a value given the current one, from which `DateStyle` keeps the parts that are not
  /// specified.
  String normalise(String value, String present) {
    return switch (kind) {
      case TEXT -> value;
      case TENANT_GROUP -> value.isEmpty() ? value : StorageParameter.groupName(name, value);
      case MEMBERSHIP_OPTIONS -> membershipOptions(value);
      case BOOLEAN -> bool(name, value);
      case INTEGER -> notNegative(value);
      case MESSAGE_LEVEL ->
          value.matches("(?i)debug[1-5]")
              ? value.toLowerCase(Locale.ROOT)
              : oneOf(value, "debug", "log", "info", "notice", "warning", "error");
      case COMMIT_LEVEL ->
          value.matches("(?i)true|false|yes|no|1|0")
              ? bool(name, value)
              : oneOf(value, "on", "off", "local", "remote_write", "remote_apply");
      case XML_OPTION -> oneOf(value, "content", "document");
      case TABLESPACE -> tablespace(value);
      case ACCESS_METHOD -> oneOf(value, "heap");
      case POSTGRES -> postgres().normalise(value);
      case ENCODING -> encoding(value);
      case TRACE_PARENT -> traceParent(value);
      case TIME_ZONE -> TimeZoneSetting.parse(value).name();
      case DATE_STYLE -> dateStyle(value, present);
      case SEARCH_CONFIGURATION -> Configurations.qualified(value);
      case FRACTION -> fraction(value);
      case BYTEA_OUTPUT -> oneOf(value, "hex", "escape");
      case FLOAT_DIGITS -> floatDigits(value);
      case INTERVAL_STYLE -> intervalStyle(value);
      case ISOLATION ->
          oneOf(value, "serializable", "repeatable read", "read committed", "read uncommitted");
      case FIXED -> throw fixedContext().refusal(name);
    };
  }

  static String bool(String name, String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "on", "true", "tru", "tr", "t", "yes", "ye", "y", "1" -> "on";
      case "off", "of", "false", "fals", "fal", "fa", "f", "no", "n", "0" -> "off";
      default ->
          throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "parameter \"" + name + "\" requires a Boolean value");
    };
  }

  private String tablespace(String value) {
    if (!value.isEmpty() && !value.equals(IgnoredOptions.TABLESPACE)) {
      throw invalid(value)
          .withDetail("Tablespace \"" + value + "\" does not exist.")
          .withHint(IgnoredOptions.TABLESPACE_HINT);
    }
    return value;
  }

  /// A negative timeout or limit would count as none.
  private String notNegative(String value) {
    String number = integer(value);
    if (number.startsWith("-")) {
      throw invalid(value).withDetail("The value cannot be negative.");
    }
    return number;
  }

  private String integer(String value) {
    String digits = value.strip();
    long factor = 1;
    if (unit != null) {
      for (Map.Entry<String, Long> known : factors(unit).entrySet()) {
        if (digits.endsWith(known.getKey())) {
          digits = digits.substring(0, digits.length() - known.getKey().length()).strip();
          factor = known.getValue();
          break;
        }
      }
    }
    try {
      return Long.toString(Math.multiplyExact(Long.parseLong(digits), factor));
    } catch (NumberFormatException | ArithmeticException _) {
      throw invalid(value);
    }
  }

  /// Longer suffixes first, so that `ms` is not read as `s`.
  private static Map<String, Long> factors(String unit) {
    Map<String, Long> factors = new java.util.LinkedHashMap<>();
    if (unit.equals("ms")) {
      factors.put("ms", 1L);
      factors.put("min", 60_000L);
      factors.put("s", 1000L);
      factors.put("h", 3_600_000L);
      factors.put("d", 86_400_000L);
    } else {
      factors.put("kB", 1L);
      factors.put("MB", 1024L);
      factors.put("GB", 1024L * 1024);
    }
    return factors;
  }

  private String intervalStyle(String value) {
    if (Arrays.stream(IntervalStyle.values())
        .noneMatch(style -> style.name().equalsIgnoreCase(value))) {
      throw invalid(value);
    }
    return value.toLowerCase(Locale.ROOT);
  }

  private String membershipOptions(String value) {
    for (String word : words(value)) {
      if (!word.equals("set") && !word.equals("inherit")) {
        throw invalid(value).withDetail("Unrecognized key word: \"" + word + "\".");
      }
    }
    return value;
  }

  /// Splits a value that lists key words, and returns them in lower case.
  public static List<String> words(String value) {
    return value.isBlank()
        ? List.of()
        : Arrays.stream(value.split(",", -1))
            .map(it -> it.strip().toLowerCase(Locale.ROOT))
            .toList();
  }

  private String traceParent(String value) {
    if (!value.isEmpty() && TraceParent.parse(value) == null) {
      throw invalid(value);
    }
    return value;
  }

  private String encoding(String value) {
    return TextEncoding.named(value, invalid(value).message()).name();
  }

  private String dateStyle(String value, String present) {
    DateStyle style = DateStyle.DEFAULT.with(present);
    DateStyle changed = style == null ? null : style.with(value);
    if (changed == null) {
      throw invalid(value);
    }
    return changed.toString();
  }

  private String fraction(String value) {
    if (!value.strip().matches("([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE]-?[0-9]{1,2})?")
        || Double.parseDouble(value) > 1) {
      throw invalid(value);
    }
    return new BigDecimal(value.strip()).stripTrailingZeros().toPlainString();
  }

  private String floatDigits(String value) {
    long digits = Long.parseLong(integer(value));
    if (digits < -15 || digits > 3) {
      throw invalid(value);
    }
    return Long.toString(digits);
  }

  private String oneOf(String value, String... words) {
    String word = value.toLowerCase(Locale.ROOT);
    if (!List.of(words).contains(word)) {
      throw invalid(value);
    }
    return word;
  }

  private SqlException invalid(String value) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "invalid value for parameter \"" + name + "\": \"" + value + "\"");
  }

  /// Refuses a name that is neither a setting nor the application's own. Those have a dot, and not
  /// the prefix of the settings of vector indexes.
  static void requireKnown(String name) {
    if (find(name) != null) {
      return;
    }
    if (!name.contains(".")) {
      throw unknown(name);
    }
    if (!CUSTOM_NAME.matcher(name).matches()) {
      throw new SqlException(
              SqlState.INVALID_NAME, "invalid configuration parameter name \"" + name + "\"")
          .withDetail(
              "Custom parameter names must be two or more simple identifiers separated by dots.");
    }
    if (RESERVED_PREFIX.matcher(name).lookingAt()) {
      throw new SqlException(
              SqlState.INVALID_NAME, "invalid configuration parameter name \"" + name + "\"")
          .withDetail("\"" + name.substring(0, name.indexOf('.')) + "\" is a reserved prefix.");
    }
  }

  static SqlException unknown(String name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"");
  }

  /// Reads a value of a Boolean setting.
  public static boolean isOn(String name, String value) {
    return bool(Objects.requireNonNull(find(name)).name(), value).equals("on");
  }

  /// Whether a setting only shows a mode of the running transaction.
  public static boolean isTransactionMode(String name) {
    return name.equalsIgnoreCase("transaction_isolation")
        || name.equalsIgnoreCase("transaction_read_only");
  }

  /// Whether a setting is one of those that say who the user is.
  public static boolean namesUser(String name) {
    return name.equalsIgnoreCase(ROLE) || name.equalsIgnoreCase(SESSION);
  }
}
