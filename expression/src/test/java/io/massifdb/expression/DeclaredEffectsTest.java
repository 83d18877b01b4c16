package io.massifdb.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.type.SqlType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A function can act only through its [EvaluationContext], so this test calls each with sample
/// arguments and watches what it asks of the context. It misses a function that rejects the samples
/// before it acts, and it does not see what the system catalog does behind its port.
class DeclaredEffectsTest {
  /// What a function may use without declaring an effect. Any other method counts as an effect, so
  /// a new one must be judged before a function can use it.
  private static final Set<String> HARMLESS =
      Set.of(
          "timeZone",
          "textStyle",
          "setting",
          "transactionMicros",
          "statementMicros",
          "clockMicros",
          "random",
          "randomLong",
          "seededLong",
          "ascendingNanos",
          "systemUser",
          "postgresVersion",
          "isActive",
          "rowNumber",
          "backendPid",
          "connectionEnds",
          "currentQuery",
          "triggerDepth",
          "currentUser",
          "sessionUser",
          "currentDatabase",
          "searchPath",
          "version",
          "transactionId",
          "hasTransactionId",
          "transactionIds.snapshot",
          "showsOids",
          "hidesType",
          "checkCancelled",
          "notifications.listening",
          "catalog.call",
          "catalog.rows",
          "catalog.lookUp",
          "catalog.display",
          "catalog.type",
          "catalog.searchConfiguration",
          "catalog.searchDictionary");

  private static final List<String> SAMPLES =
      List.of("1", "{}", "2000-01-01 00:00:00", "0/1", "(1,1)");

  @Test
  void everyFunctionThatActsOnTheSessionDeclaresIt() {
    assertThat(undeclared(FunctionLibrary.functions())).isEmpty();
  }

  @Test
  void aMissingOrTooWeakDeclarationIsFound() {
    FunctionRegistry registry = new FunctionRegistry();
    Function.Scalar draw = (_, site) -> site.context().sequences().next(1, 1);
    Function.Scalar set = (_, site) -> site.context().changeSetting("a", "b", false);
    registry.strict("silent(int4) int8", draw);
    registry.strict("denied(text) text", set).with(Flag.VOLATILE, Flag.NO_EFFECT);
    registry.strict("understated() text", set).with(Flag.VOLATILE, Flag.DRAWS);
    registry.strict("drawing() int8", draw).with(Flag.VOLATILE, Flag.DRAWS);
    registry.strict("setting() text", set).with(Flag.VOLATILE);

    assertThat(undeclared(registry.build()))
        .containsExactly(
            "denied uses changeSetting",
            "silent uses sequences.next",
            "understated uses changeSetting");
  }

  private static Set<String> undeclared(List<Function> functions) {
    Set<String> found = new TreeSet<>();
    for (Function function : functions) {
      if (!function.effect().isAtLeast(Effect.SESSION)) {
        uses(function).stream()
            .filter(use -> !HARMLESS.contains(use))
            .filter(use -> function.effect() != Effect.DRAWS || !use.equals("sequences.next"))
            .forEach(use -> found.add(function.name() + " uses " + use));
      }
    }
    return found;
  }

  private static Set<String> uses(Function function) {
    Set<String> uses = new TreeSet<>();
    var context = (EvaluationContext) watched(EvaluationContext.class, "", uses);
    List<SqlType> types = function.arguments().stream().map(Polymorphism::sample).toList();
    var site = new Function.CallSite(context, types, Polymorphism.sample(function.result()));
    @Nullable Object[] arguments = types.stream().map(DeclaredEffectsTest::sample).toArray();
    try {
      var _ =
          switch (function.implementation()) {
            case Function.Scalar code -> code.call(arguments, site);
            case Function.SetReturning code -> code.call(arguments, site).hasNext();
            case Function.Aggregate code -> code.create(types, site.result(), context);
          };
    } catch (RuntimeException | AssertionError _) {
      // The samples need not suit the function, and there is no session to answer it.
    }
    return uses;
  }

  /// Returns a context, or one of its ports, that notes the name of each method called on it.
  private static Object watched(Class<?> type, String prefix, Set<String> uses) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (isPort(method)) {
            return watched(method.getReturnType(), method.getName() + ".", uses);
          }
          uses.add(prefix + method.getName());
          if (!method.isDefault()) {
            throw new UnsupportedOperationException(method.getName());
          }
          return InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  private static boolean isPort(Method method) {
    Class<?> result = method.getReturnType();
    return result.isInterface()
        && result.getPackageName().equals(EvaluationContext.class.getPackageName());
  }

  private static @Nullable Object sample(SqlType type) {
    for (String text : SAMPLES) {
      try {
        return TextParser.parse(text, type, EvaluationContext.NONE);
      } catch (RuntimeException | AssertionError _) {
        // The next sample may suit the type.
      }
    }
    return null;
  }
}
