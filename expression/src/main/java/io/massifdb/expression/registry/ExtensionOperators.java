package io.massifdb.expression.registry;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.ResourceText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The functions behind the operators of extensions, whose privileges decide who may use those.
/// Where the library lacks such a function, a stand-in holds the privileges. No call can name it.
public final class ExtensionOperators {
  private static final Map<Function, Function> FUNCTIONS = functions();

  private static final List<Function> STAND_INS =
      FUNCTIONS.values().stream()
          .filter(it -> !FunctionLibrary.functions(it.name()).contains(it))
          .distinct()
          .toList();

  private ExtensionOperators() {}

  /// Returns null for an operator of no extension.
  public static @Nullable Function functionOf(Function operator) {
    return Extension.of(operator) == null ? null : FUNCTIONS.get(operator);
  }

  public static List<Function> standIns() {
    return STAND_INS;
  }

  private static Map<Function, Function> functions() {
    Map<String, String> names = new HashMap<>();
    for (String line : ResourceText.lines(ExtensionOperators.class, "extension-operators.txt")) {
      names.put(line.substring(0, line.indexOf('\t')), line.substring(line.indexOf('\t') + 1));
    }
    Map<Function, Function> functions = new LinkedHashMap<>();
    for (Function operator : Each.filter(FunctionLibrary.functions(), Function::isOperator)) {
      String name = Extension.of(operator) == null ? null : names.get(operator.signature());
      if (name != null) {
        functions.put(operator, renamed(operator, name));
      }
    }
    return functions;
  }

  /// The result equals the library's function of that name and these arguments, if there is one.
  private static Function renamed(Function operator, String name) {
    return new Function(
        name,
        operator.arguments(),
        operator.optional(),
        operator.result(),
        operator.kind(),
        operator.variadic(),
        operator.flags(),
        operator.implementation(),
        operator.origin(),
        operator.feature());
  }
}
