package io.massifdb.ddl.routine;

import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Applies the routine options of CREATE and ALTER.
///
/// @param settings validates a SET clause with values, and returns its name and text

record OptionChanges(Rights rights, BiFunction<String, List<String>, DefaultSetting> settings) {
  RoutineOptions applied(
      RoutineChange.Options given, RoutineOptions old, RoutineDescriptor.Kind kind) {
    Map<String, String> values = given.values();
    if (kind == RoutineDescriptor.Kind.PROCEDURE
        && !Set.of("security").containsAll(values.keySet())) {
      throw RoutineDefinition.invalid("invalid attribute in procedure definition");
    }
    if (flag(values, "leakproof", false) && !rights.isUnrestricted()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE, "only superuser can define a leakproof function");
    }
    if (values.containsKey("rows") && old.rows() == 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "ROWS is not applicable when function does not return a set");
    }
    String volatility = values.getOrDefault("volatility", old.volatility().name());
    return new RoutineOptions(
        RoutineOptions.Volatility.valueOf(volatility.toUpperCase(Locale.ROOT)),
        flag(values, "strict", old.strict()),
        flag(values, "security", old.securityDefiner()),
        flag(values, "leakproof", old.leakproof()),
        parallel(values.getOrDefault("parallel", old.parallel().name())),
        positive(values, "cost", old.cost()),
        positive(values, "rows", old.rows()),
        applied(given.settings(), old.settings()));
  }

  private List<DefaultSetting> applied(
      List<RoutineChange.Setting> given, List<DefaultSetting> old) {
    List<DefaultSetting> all = old;
    for (RoutineChange.Setting setting : given) {
      String name = setting.name();
      List<String> values = setting.values();
      if (name == null || values == null) {
        all = Each.filter(all, it -> name != null && !it.name().equalsIgnoreCase(name));
      } else {
        DefaultSetting checked = settings.apply(name, values);
        all = DefaultSetting.with(all, 0, checked.name(), checked.value());
      }
    }
    return all;
  }

  private static boolean flag(Map<String, String> values, String name, boolean old) {
    return values.containsKey(name) ? Boolean.parseBoolean(values.get(name)) : old;
  }

  private static RoutineOptions.Parallel parallel(String word) {
    return Stream.of(RoutineOptions.Parallel.values())
        .filter(it -> it.name().equalsIgnoreCase(word))
        .findFirst()
        .orElseThrow(() ->
            new SqlException(
                SqlState.SYNTAX_ERROR,
                "parameter \"parallel\" must be SAFE, RESTRICTED, or UNSAFE"));
  }

  private static double positive(Map<String, String> values, String name, double old) {
    String text = values.get(name);
    if (text == null) {
      return old;
    }
    if (!text.matches("([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?")
        || Double.parseDouble(text) <= 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, name.toUpperCase(Locale.ROOT) + " must be positive");
    }
    return Double.parseDouble(text);
  }
}
