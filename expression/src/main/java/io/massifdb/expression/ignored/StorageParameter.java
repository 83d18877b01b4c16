package io.massifdb.expression.ignored;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An option in a WITH list that PostgreSQL knows, with the values that it accepts there. None has
/// an effect, but the catalog shows them, and a dump must load into PostgreSQL.
///
/// @param holders what may have the option: `heap`, `toast`, `column`, an index's access method, or
///   the ending of the names of operator classes
public record StorageParameter(
    String name, Kind kind, double minimum, double maximum, List<String> holders) {

  public static final String TABLE = "heap";
  public static final String COLUMN = "column";

  /// MassifDB's own parameters of a table. They have an effect, and PostgreSQL refuses them.
  public static final String TENANT_GROUP = "tenant_group";

  public static final String LOCAL_READS = "local_reads";

  /// The parameters of a vector index that have an effect. PostgreSQL refuses the first.
  public static final String MAX_CELL_SIZE = "max_cell_size";

  public static final String LISTS = "lists";

  /// Begins the names of the options for the relation in which PostgreSQL keeps long values.
  public static final String TOAST_PREFIX = "toast.";

  private static final Pattern TRUTH =
      Pattern.compile("t|tr|tru|true|f|fa|fal|fals|false|y|ye|yes|n|no|on|of|off|1|0");
  private static final Pattern NO_NAME = Pattern.compile("(?i)\\s*(true|false|on|off|null)?\\s*");
  private static final Pattern NUMBER =
      Pattern.compile("\\s*[-+]?(\\d+\\.?\\d*|\\.\\d+)(e[-+]?\\d+)?\\s*");

  private static final Map<String, StorageParameter> ALL =
      """
      autosummarize BOOLEAN 0 0 brin
      autovacuum_analyze_scale_factor REAL 0 100 heap
      autovacuum_analyze_threshold INTEGER 0 2147483647 heap
      autovacuum_enabled BOOLEAN 0 0 heap toast
      autovacuum_freeze_max_age INTEGER 1e5 2e9 heap toast
      autovacuum_freeze_min_age INTEGER 0 1e9 heap toast
      autovacuum_freeze_table_age INTEGER 0 2e9 heap toast
      autovacuum_multixact_freeze_max_age INTEGER 1e4 2e9 heap toast
      autovacuum_multixact_freeze_min_age INTEGER 0 1e9 heap toast
      autovacuum_multixact_freeze_table_age INTEGER 0 2e9 heap toast
      autovacuum_vacuum_cost_delay REAL 0 100 heap toast
      autovacuum_vacuum_cost_limit INTEGER 1 10000 heap toast
      autovacuum_vacuum_insert_scale_factor REAL 0 100 heap toast
      autovacuum_vacuum_insert_threshold INTEGER -1 2147483647 heap toast
      autovacuum_vacuum_max_threshold INTEGER -1 2147483647 heap toast
      autovacuum_vacuum_scale_factor REAL 0 100 heap toast
      autovacuum_vacuum_threshold INTEGER 0 2147483647 heap toast
      buffering SWITCH 0 0 gist
      col INTEGER 1 4095 bloom
      deduplicate_items BOOLEAN 0 0 btree
      ef_construction INTEGER 4 1000 hnsw
      false_positive_rate REAL 0.0001 0.25 _bloom_ops
      fastupdate BOOLEAN 0 0 gin
      fillfactor INTEGER 10 100 heap btree hash gist spgist
      gin_pending_list_limit INTEGER 64 2147483647 gin
      length INTEGER 1 4096 bloom
      lists INTEGER 1 32768 ivfflat
      log_autovacuum_min_duration INTEGER -1 2147483647 heap toast
      m INTEGER 2 100 hnsw
      max_cell_size INTEGER 4 1024 hnsw ivfflat
      n_distinct REAL -1 1e308 column
      n_distinct_inherited REAL -1 1e308 column
      n_distinct_per_range REAL -1 2147483647 _bloom_ops
      numranges INTEGER 1 252 gist__int_ops
      pages_per_range INTEGER 1 131072 brin
      parallel_workers INTEGER 0 1024 heap
      siglen INTEGER 1 2024 gist_trgm_ops gist_hstore_ops ltree_ops gist.tsvector_ops gist__intbig_ops
      toast_tuple_target INTEGER 128 8160 heap
      user_catalog_table BOOLEAN 0 0 heap
      vacuum_cleanup_index_scale_factor REAL 0 1e10 btree
      vacuum_index_cleanup SWITCH 0 0 heap toast
      vacuum_max_eager_freeze_failure_rate REAL 0 1 heap toast
      vacuum_truncate BOOLEAN 0 0 heap toast
      values_per_range INTEGER 8 256 _minmax_multi_ops
      """
          .lines()
          .map(StorageParameter::parse)
          .collect(Collectors.toUnmodifiableMap(StorageParameter::name, it -> it));

  /// The values that an option takes.
  public enum Kind {
    BOOLEAN,
    INTEGER,
    REAL,
    /// On, off or `auto`.
    SWITCH
  }

  private static StorageParameter parse(String line) {
    List<String> words = Texts.words(line);
    return new StorageParameter(
        words.get(0),
        Kind.valueOf(words.get(1)),
        Double.parseDouble(words.get(2)),
        Double.parseDouble(words.get(3)),
        words.subList(4, words.size()));
  }

  /// Whether this is a parameter of a table that only MassifDB has.
  public static boolean isOwn(String name) {
    return name.equals(TENANT_GROUP) || name.equals(LOCAL_READS) || isOfTtl(name);
  }

  /// A misspelt parameter of a TTL counts too, so that it is an error and is not ignored.
  public static boolean isOfTtl(String name) {
    return name.equals("ttl") || name.startsWith("ttl_");
  }

  /// Returns the name of a tenant group. A blank value is refused, and so is one that treats the
  /// parameter as a switch. That includes `true`, which an option without a value has.
  public static String groupName(String parameter, String value) {
    if (NO_NAME.matcher(value).matches()) {
      throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "parameter \"" + parameter + "\" requires the name of a tenant group")
          .withDetail("The name cannot be missing, blank, true, false, on, off or null.")
          .withHint(
              "Write %1$s = 'name' to choose a group, or use RESET for none.".formatted(parameter));
    }
    return value;
  }

  /// Reads the value of a Boolean option as PostgreSQL does.
  public static boolean truth(String name, String value) {
    new StorageParameter(name, Kind.BOOLEAN, 0, 0, List.of()).check(value);
    return value.toLowerCase(Locale.ROOT).matches("t.*|y.*|on|1");
  }

  /// Whether any kind of object may have an option of this name.
  public static boolean isKnown(String name) {
    return find(withoutPrefix(name)) != null;
  }

  /// A bloom index has the options `col1` to `col32`.
  private static @Nullable StorageParameter find(String name) {
    if (name.matches("col([1-9]|[12][0-9]|3[0-2])")) {
      return ALL.get("col");
    }
    return name.equals("col") ? null : ALL.get(name);
  }

  private static String withoutPrefix(String name) {
    return name.startsWith(TOAST_PREFIX) ? name.substring(TOAST_PREFIX.length()) : name;
  }

  /// Throws PostgreSQL's error unless it accepts the option.
  ///
  /// @param holder one of the [#holders]; for an operator class, its method, a dot and its name
  public static void check(String holder, String name, String value) {
    String actual = holder.equals(TABLE) && name.startsWith(TOAST_PREFIX) ? "toast" : holder;
    StorageParameter known = find(holder.equals(TABLE) ? withoutPrefix(name) : name);
    if (known == null
        || !Each.any(
            known.holders, it -> it.endsWith("_ops") ? actual.endsWith(it) : actual.equals(it))) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "unrecognized parameter \"" + name + "\"");
    }
    known.check(value);
  }

  private void check(String written) {
    String value = written.toLowerCase(Locale.ROOT);
    boolean wellFormed =
        switch (kind) {
          case BOOLEAN -> TRUTH.matcher(value).matches();
          case INTEGER, REAL -> NUMBER.matcher(value).matches();
          case SWITCH ->
              value.matches(
                  name.equals("buffering") ? "auto|on|off" : "auto|on|off|true|false|yes|no|1|0");
        };
    if (!wellFormed) {
      String type =
          switch (kind) {
            case BOOLEAN -> "boolean";
            case INTEGER -> "integer";
            case REAL -> "floating point";
            case SWITCH -> "enum";
          };
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for %s option \"%s\": %s".formatted(type, name, written));
    }
    if (kind == Kind.INTEGER || kind == Kind.REAL) {
      double exact = Double.parseDouble(value);
      double number = kind == Kind.INTEGER ? Math.rint(exact) : exact;
      if (number < minimum || number > maximum) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "value %s out of bounds for option \"%s\"".formatted(written, name));
      }
    }
  }
}
