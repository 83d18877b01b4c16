package io.massifdb.expression.ignored;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A setting of PostgreSQL's sessions, whose values are checked and shown as there. MassifDB reads
/// only a few of them, such as `log_min_duration_statement`.
///
/// @param type as in `pg_settings.vartype`
/// @param domain the comma-separated words of an enum, or the two bounds of a number
/// @param ignored the notice that setting it gives, if any
/// @param supported the values that describe what MassifDB does; null if none changes a result
public record PostgresSetting(
    String name,
    String type,
    String defaultValue,
    List<String> domain,
    @Nullable String unit,
    @Nullable Ignored ignored,
    @Nullable Pattern supported) {

  private record Unit(String name, double size) {}

  private static final List<Unit> BYTES =
      List.of(
          new Unit("TB", 0x1p40),
          new Unit("GB", 0x1p30),
          new Unit("MB", 0x1p20),
          new Unit("kB", 0x1p10),
          new Unit("B", 1));
  private static final List<Unit> MICROSECONDS =
      List.of(
          new Unit("d", 86_400e6),
          new Unit("h", 3_600e6),
          new Unit("min", 60e6),
          new Unit("s", 1e6),
          new Unit("ms", 1e3),
          new Unit("us", 1));
  private static final Pattern NUMBER =
      Pattern.compile("([-+]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?+\\d++)?+)\\s*+([a-zA-Z]*+)");

  private static final Pattern FOR_SUPERUSERS =
      Pattern.compile(
          """
          log_(?!parameter_max_length_on_error).* | track_.* | allow_.* | backtrace_functions
          | commit_delay | compute_query_id | deadlock_timeout | debug_discard_caches
          | dynamic_library_path | event_triggers | extension_control_path
          | ignore_checksum_failure | jit_dump_bitcode | lc_messages | lo_compat_privileges
          | max_stack_depth | session_preload_libraries | session_replication_role
          | temp_file_limit | update_process_title | wal_compression | wal_consistency_checking
          | wal_init_zero | wal_recycle | zero_damaged_pages
          """,
          Pattern.COMMENTS);

  private static final Map<String, PostgresSetting> ALL =
      PostgresSettings.all().stream()
          .collect(Collectors.toUnmodifiableMap(PostgresSetting::name, setting -> setting));

  public static Collection<PostgresSetting> all() {
    return ALL.values();
  }

  public static @Nullable PostgresSetting find(String name) {
    return ALL.get(name.toLowerCase(Locale.ROOT));
  }

  /// Whether PostgreSQL reserves the setting for superusers.
  public static boolean needsSuperuser(String name) {
    PostgresSetting setting = find(name);
    return setting != null && FOR_SUPERUSERS.matcher(setting.name).matches();
  }

  /// @throws SqlException 42501 if the setting needs a superuser and the user is none
  public static void requirePermission(String name, BooleanSupplier superuser) {
    if (needsSuperuser(name) && !superuser.getAsBoolean()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied to set parameter \"" + name.toLowerCase(Locale.ROOT) + "\"");
    }
  }

  /// `pg_dump` turns on `restrict_nonsystem_relation_kind` if `pg_settings` lists it. The others
  /// are obsolete, and PostgreSQL hides them.
  public boolean isListed() {
    return !List.of(
            "restrict_nonsystem_relation_kind", "default_with_oids", "ssl_renegotiation_limit")
        .contains(name);
  }

  /// The value as `pg_settings` has it.
  ///
  /// @throws SqlException 22023 if PostgreSQL refuses it, 0A000 if it would change results
  public String normalise(String value) {
    String normal =
        switch (type) {
          case "bool" -> word(value, List.of("on", "off"));
          case "enum" -> word(value, List.of(domain.getFirst().split(",")));
          case "integer", "real" -> number(value);
          default -> value;
        };
    if (supported != null && !supported.matcher(normal).matches()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "value \"" + value + "\" of parameter \"" + name + "\" is not supported");
    }
    return normal;
  }

  /// A normalised value as SHOW prints it: in the largest unit that leaves no fraction.
  public String show(String value) {
    if (unit == null || Double.parseDouble(value) <= 0) {
      return value;
    }
    double amount = Double.parseDouble(value) * size(unit);
    return units().stream()
        .filter(it -> amount % it.size() == 0)
        .findFirst()
        .map(it -> text(amount / it.size()) + it.name())
        .orElse(value + unit);
  }

  private String word(String value, List<String> words) {
    String lower = value.toLowerCase(Locale.ROOT);
    String word =
        switch (lower) {
          case "true", "yes", "1", "t", "y" -> "on";
          case "false", "no", "0", "f", "n" -> "off";
          default -> lower;
        };
    if (!words.contains(word)) {
      throw type.equals("bool")
          ? invalidParameter("parameter \"" + name + "\" requires a Boolean value")
          : invalid(value);
    }
    return word;
  }

  private String number(String value) {
    Matcher parts = NUMBER.matcher(value.strip());
    if (!parts.matches()) {
      throw invalid(value);
    }
    double number = Double.parseDouble(parts.group(1));
    String given = parts.group(2);
    if (!given.isEmpty()) {
      if (unit == null || units().stream().noneMatch(it -> it.name().equals(given))) {
        throw invalid(value);
      }
      number = number * size(given) / size(unit);
    }
    boolean whole = type.equals("integer");
    number = whole ? Math.rint(number) : number;
    double largest = whole ? Integer.MAX_VALUE : Double.MAX_VALUE;
    if (Math.abs(number) > largest) {
      throw invalid(value);
    }
    String upper = domain.get(1).replace("max", whole ? "2147483647" : "1.79769e+308");
    if (number < Double.parseDouble(domain.get(0)) || number > Double.parseDouble(upper)) {
      throw invalidParameter(
          "%s%s is outside the valid range for parameter \"%s\" (%s .. %s)"
              .formatted(text(number), unit == null ? "" : " " + unit, name, domain.get(0), upper));
    }
    return text(number);
  }

  private List<Unit> units() {
    return unit != null && unit.endsWith("B") ? BYTES : MICROSECONDS;
  }

  private double size(String unitName) {
    return unitName.equals("8kB")
        ? 8192
        : units().stream()
            .filter(it -> it.name().equals(unitName))
            .findFirst()
            .orElseThrow()
            .size();
  }

  private static String text(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }

  private SqlException invalid(String value) {
    return invalidParameter("invalid value for parameter \"" + name + "\": \"" + value + "\"");
  }
}
