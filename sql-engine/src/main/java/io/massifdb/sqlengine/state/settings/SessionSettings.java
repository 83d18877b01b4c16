package io.massifdb.sqlengine.state.settings;

import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.IntervalStyle;
import io.massifdb.expression.datetime.TimeZoneSetting;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.zone.Zone;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The settings of one session with PostgreSQL's rules: SET lasts if the transaction commits, SET
/// LOCAL until its end. Names with a dot are the client's own and may be anything. Confined to the
/// session's thread.
public final class SessionSettings {
  private final Map<String, String> startup = new HashMap<>();
  private final Map<String, String> values = new HashMap<>();
  private BooleanSupplier superuser = () -> get("is_superuser").equals("on");
  private UnaryOperator<String> searchConfigurations = UnaryOperator.identity();
  private Supplier<PostgresVersion> clusterVersion = () -> PostgresVersion.DEFAULT;
  private PostgresVersion postgresVersion = PostgresVersion.DEFAULT;
  private ClusterSettings cluster = new ClusterSettings(List.of());
  private long version;
  private long committedVersion;
  private final Derived<TextStyle> textStyle = new Derived<>(this, SessionSettings::parseTextStyle);
  private final Derived<Zone> timeZone =
      new Derived<>(this, it -> TimeZoneSetting.parse(it.get("TimeZone")).zone());

  /// The values to restore at rollback, and those to restore at commit (SET LOCAL).
  private final Map<String, @Nullable String> onRollback = new LinkedHashMap<>();

  private final Map<String, @Nullable String> onCommit = new LinkedHashMap<>();

  /// The client's own names that were unknown at [#mark].
  private final List<String> namesSinceMark = new ArrayList<>();

  private BiConsumer<String, String> report = (_, _) -> {};

  /// `listener` gets name and value of each reported setting that changes.
  public void onChange(BiConsumer<String, String> listener) {
    report = listener;
  }

  /// Sets a value from the start-up message, to which RESET returns.
  public void startWith(String name, String value) {
    SettingDefinition definition = definition(name);
    SettingDefinition.requireKnown(name);
    String shown =
        definition == null ? PlPgSqlSettings.normalise(name, value) : definition.normalise(value);
    startup.put(key(name), shown);
    values.put(key(name), shown);
    version++;
  }

  /// Sets a value that the server determines, such as `is_superuser` or a node-wide default.
  public void fix(String name, String value) {
    startup.put(key(name), value);
    values.put(key(name), value);
    version++;
  }

  public String get(String name) {
    String value = find(name);
    if (value == null) {
      throw SettingDefinition.unknown(name);
    }
    return value;
  }

  /// Null when there is no such setting.
  public @Nullable String find(String name) {
    SettingDefinition definition = definition(name);
    if (definition == null) {
      return values.get(key(name));
    }
    String value = values.get(definition.key());
    return value != null ? value : defaultValue(definition);
  }

  String defaultValue(SettingDefinition definition) {
    if (definition.kind() != SettingDefinition.Kind.FIXED) {
      return definition.defaultValue();
    }
    ServerSetting server = definition.server();
    if (server != null) {
      return Optional.ofNullable(server.clusterSetting())
          .flatMap(cluster::named)
          .map(it -> cluster.get(it).toString())
          .orElseGet(() -> startup.getOrDefault(definition.key(), server.value()));
    }
    return switch (definition.key()) {
      case "server_version" -> postgresVersion().release();
      case "server_version_num" -> Integer.toString(postgresVersion().number());
      default -> definition.defaultValue();
    };
  }

  /// Sets how to tell the cluster's version of PostgreSQL, which may rise during the session.
  public void askForPostgresVersion(Supplier<PostgresVersion> current) {
    clusterVersion = current;
    postgresVersion = current.get();
  }

  /// Sets the cluster's settings, which some read-only settings show.
  public void showCluster(ClusterSettings settings) {
    cluster = settings;
  }

  /// Called between transactions. A client that is told of a new version, as libpq and PgJDBC are,
  /// sends the catalog queries of that version from then on.
  public void followPostgresVersion() {
    PostgresVersion current = clusterVersion.get();
    if (current != postgresVersion) {
      postgresVersion = current;
      version++;
      reported().forEach(report);
    }
  }

  public PostgresVersion postgresVersion() {
    return postgresVersion;
  }

  /// The value with its unit, as SHOW prints it.
  public String show(String name) {
    String value = get(name);
    SettingDefinition definition = definition(name);
    if (definition != null && definition.kind() == SettingDefinition.Kind.POSTGRES) {
      return definition.postgres().show(value);
    }
    ServerSetting server = definition == null ? null : definition.server();
    if (server != null) {
      return server.show(value);
    }
    String unit = definition == null ? null : definition.unit();
    return unit == null || value.equals("0") ? value : withUnit(Long.parseLong(value), unit);
  }

  private static String withUnit(long value, String unit) {
    if (unit.equals("ms")) {
      if (value % 3_600_000 == 0) {
        return value / 3_600_000 + "h";
      }
      if (value % 60_000 == 0) {
        return value / 60_000 + "min";
      }
      return value % 1000 == 0 ? value / 1000 + "s" : value + "ms";
    }
    if (value % (1 << 20) == 0) {
      return (value >> 20) + "GB";
    }
    return value % 1024 == 0 ? (value >> 10) + "MB" : value + unit;
  }

  /// Joins the list of values in a SET into one text.
  public static String joined(String name, List<String> values) {
    return key(name).equals("search_path")
        ? String.join(", ", values.stream().map(Quoting::identifier).toList())
        : String.join(", ", values);
  }

  /// Sets how to tell whether the current user is a superuser. Unlike `is_superuser`, it follows
  /// rollbacks and SECURITY DEFINER.
  public void askForSuperuser(BooleanSupplier currentUser) {
    superuser = currentUser;
  }

  /// `qualified` gives a text search configuration its schema, or fails if there is none.
  public void askForSearchConfigurations(UnaryOperator<String> qualified) {
    searchConfigurations = qualified;
  }

  /// Refuses an unknown setting, and one that the current user may not change.
  public void requireSettable(String name) {
    SettingDefinition.requireKnown(name);
    SettingDefinition definition = definition(name);
    if (definition != null && definition.kind() == SettingDefinition.Kind.FIXED) {
      throw definition.fixedContext().refusal(definition.name());
    }
    PostgresSetting.requirePermission(name, superuser);
  }

  /// A null value restores the default or start-up value.
  public void set(String name, @Nullable String value, boolean local) {
    requireSettable(name);
    assign(name, value, local);
  }

  private void assign(String name, @Nullable String value, boolean local) {
    SettingDefinition definition = definition(name);
    String key = key(name);
    String before = values.get(key);
    String after;
    if (value == null) {
      after = startup.get(key);
    } else if (key.equals(Configurations.SETTING)) {
      after = searchConfigurations.apply(value);
    } else {
      after =
          definition == null
              ? PlPgSqlSettings.normalise(name, value)
              : definition.normalise(value, get(name));
    }
    if (before == null && definition == null) {
      namesSinceMark.add(key);
    }
    if (!onRollback.containsKey(key)) {
      onRollback.put(key, before);
    }
    if (local) {
      if (!onCommit.containsKey(key)) {
        onCommit.put(key, before);
      }
    } else {
      onCommit.remove(key);
    }
    restore(key, after);
  }

  /// Checks the SET clause of a routine, and returns it under the setting's canonical name.
  ///
  /// @param given empty for the current value
  public DefaultSetting checked(String name, List<String> given) {
    SettingDefinition definition = definition(name);
    requireSettable(name);
    if (!given.isEmpty() && SettingDefinition.isTransactionMode(name)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "a routine cannot set parameter \"" + name + "\"");
    }
    String value = given.isEmpty() ? get(name) : joined(name, given);
    var _ =
        definition == null ? PlPgSqlSettings.normalise(name, value) : definition.normalise(value);
    return new DefaultSetting(0, definition == null ? name : definition.name(), value);
  }

  /// Runs a routine under its SET clauses. Only a SET without LOCAL outlasts them.
  public <T extends @Nullable Object> T during(List<DefaultSetting> clauses, Supplier<T> work) {
    List<Runnable> restorers = new ArrayList<>();
    try {
      for (DefaultSetting clause : clauses) {
        String key = key(clause.name());
        SettingDefinition definition = definition(key);
        String before = values.get(key);
        String value =
            definition == null ? clause.value() : definition.normalise(clause.value(), get(key));
        boolean undone = onRollback.containsKey(key);
        boolean local = onCommit.containsKey(key);
        change(key, value);
        restorers.addFirst(() -> {
          boolean setLocally = onCommit.containsKey(key);
          if (!undone && onRollback.containsKey(key)) {
            onRollback.put(key, before);
          }
          if (!local) {
            onCommit.remove(key);
          }
          if (setLocally || value.equals(values.get(key))) {
            restore(key, before);
          }
        });
      }
      return work.get();
    } finally {
      restorers.forEach(Runnable::run);
    }
  }

  public void resetAll() {
    for (String name : Map.copyOf(values).keySet()) {
      SettingDefinition definition = definition(name);
      boolean changes = definition == null || definition.kind() != SettingDefinition.Kind.FIXED;
      if (changes && !SettingDefinition.namesUser(name)) {
        assign(name, null, false);
      }
    }
  }

  /// Returns an action that restores the current settings, for a savepoint.
  public Runnable restorer() {
    Map<String, String> then = Map.copyOf(values);
    Map<String, @Nullable String> local = new LinkedHashMap<>(onCommit);
    return () -> {
      onRollback.keySet().forEach(key -> restore(key, then.get(key)));
      onCommit.clear();
      onCommit.putAll(local);
    };
  }

  /// Outside a transaction block, each statement ends a transaction.
  public void transactionEnded(boolean committed) {
    if (committed && changeAtCommit()) {
      committedVersion++;
    }
    Map<String, @Nullable String> restore = new LinkedHashMap<>(committed ? onCommit : onRollback);
    onCommit.clear();
    onRollback.clear();
    restore.forEach(this::restore);
  }

  /// Notes that a transaction begins which may be repeated.
  public void mark() {
    namesSinceMark.clear();
  }

  /// After a rollback, makes the names that are new since [#mark] unknown again, as a repeat of the
  /// transaction must find them.
  public void undoToMark() {
    namesSinceMark.forEach(key -> change(key, null));
    namesSinceMark.clear();
  }

  /// Whether a commit would leave other values than a rollback.
  public boolean changeAtCommit() {
    if (onRollback.isEmpty()) {
      return false;
    }
    for (Map.Entry<String, @Nullable String> before : onRollback.entrySet()) {
      String key = before.getKey();
      String after = onCommit.containsKey(key) ? onCommit.get(key) : values.get(key);
      if (!Objects.equals(before.getValue(), after)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the values that a rollback would leave, by name. It omits the built-in defaults and
  /// what describes the node or one transaction.
  public Map<String, String> committed() {
    Map<String, String> committed = new TreeMap<>(values);
    onRollback.forEach((key, before) -> committed.compute(key, (_, _) -> before));
    committed.remove(
        SettingDefinition.SLOW_STATEMENTS, startup.get(SettingDefinition.SLOW_STATEMENTS));
    committed.remove(SettingDefinition.ROLE, "none");
    committed.keySet().removeIf(key -> isFixed(key) || SettingDefinition.isTransactionMode(key));
    return committed;
  }

  private static boolean isFixed(String key) {
    SettingDefinition definition = definition(key);
    return definition != null && definition.kind() == SettingDefinition.Kind.FIXED;
  }

  /// Grows whenever the result of [#committed] may have changed.
  public long committedVersion() {
    return committedVersion;
  }

  /// Like a RESET, but also passes over the defaults of the database and the role.
  public void clear(String name) {
    set(name, null, false);
    if (!key(name).equals(SettingDefinition.SLOW_STATEMENTS)) {
      change(key(name), null);
    }
  }

  /// Whether `client_min_messages` lets a message of this severity through.
  public boolean wantsNotice(String severity) {
    return severity.equals("INFO") || rank(severity) >= rank(get("client_min_messages"));
  }

  private static int rank(String level) {
    return switch (level.toLowerCase(Locale.ROOT)) {
      case "error" -> 4;
      case "warning" -> 3;
      case "notice", "info" -> 2;
      case "log" -> 1;
      default -> 0;
    };
  }

  /// Grows whenever a value changes.
  public long version() {
    return version;
  }

  public TextStyle textStyle() {
    return textStyle.get();
  }

  private TextStyle parseTextStyle() {
    return new TextStyle(
        Objects.requireNonNull(DateStyle.DEFAULT.with(get("DateStyle"))),
        IntervalStyle.valueOf(get("IntervalStyle").toUpperCase(Locale.ROOT)),
        get("bytea_output").equals("escape"),
        Integer.parseInt(get("extra_float_digits")));
  }

  public Zone timeZone() {
    return timeZone.get();
  }

  /// As in PostgreSQL, a name of the client's own stays known once it was set, with an empty value.
  private void restore(String key, @Nullable String value) {
    boolean staysEmpty = value == null && definition(key) == null;
    committedVersion += staysEmpty ? 1 : 0;

    change(key, staysEmpty ? "" : value);
  }

  private void change(String key, @Nullable String value) {
    version++;
    if (value == null) {
      values.remove(key);
    } else {
      values.put(key, value);
    }
    SettingDefinition definition = definition(key);
    if (definition != null && definition.isReportedAt(postgresVersion)) {
      report.accept(definition.name(), get(key));
    }
  }

  /// Returns the settings that are reported to a client at login, by name.
  public Map<String, String> reported() {
    Map<String, String> reported = new LinkedHashMap<>();
    for (SettingDefinition definition : SettingDefinition.all()) {
      if (definition.isReportedAt(postgresVersion)) {
        reported.put(definition.name(), get(definition.name()));
      }
    }
    return reported;
  }

  private static @Nullable SettingDefinition definition(String name) {
    return SettingDefinition.find(name);
  }

  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
