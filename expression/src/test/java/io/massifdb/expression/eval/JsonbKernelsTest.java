package io.massifdb.expression.eval;

import static io.massifdb.expression.eval.KernelCheck.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The kernels that read stored jsonb give the answers of the functions that parse it.
class JsonbKernelsTest {
  private static final Expression DOCUMENT = new Expression.Column(0, SqlType.JSONB);

  /// Few, so that they meet, and with all that a search in the bytes could mistake.
  private static final List<String> STRINGS =
      List.of(
          "a",
          "a",
          "b",
          "ab",
          "",
          "0",
          "-1",
          "é😀",
          "\"",
          "\\",
          "a\": ",
          "}], ",
          "\n\1",
          "1.0",
          "a string of several words\\");

  private static final List<String> SCALARS =
      List.of("null true false 0 -0.0 0e3 1 1.0 10 10.00 1e1 1.5 1.50 -1 0.10".split(" "));

  private final Random random = new Random(43);

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String string() {
    StringBuilder quoted = new StringBuilder();
    JsonText.quote(quoted, oneOf(STRINGS));
    return random.nextInt(8) == 0 ? "\"\\u0061\"" : quoted.toString();
  }

  private String some(int max, Supplier<String> part) {
    return Stream.generate(part).limit(random.nextInt(max + 1)).collect(Collectors.joining(","));
  }

  private String json(int depth, int width) {
    return switch (random.nextInt(depth == 0 ? 2 : 6)) {
      case 0 -> oneOf(SCALARS);
      case 1 -> string();
      case 2, 3 -> "[" + some(width, () -> json(depth - 1, width)) + "]";
      default -> "{" + some(width, () -> string() + ":" + json(depth - 1, width)) + "}";
    };
  }

  private Expression jsonb(int depth, int width) {
    return new Expression.Constant(JsonText.canonical(json(depth, width)), SqlType.JSONB);
  }

  private Expression key() {
    return new Expression.Constant(oneOf(STRINGS), SqlType.TEXT);
  }

  private Expression step() {
    return random.nextBoolean()
        ? key()
        : new Expression.Constant(random.nextLong(-3, 3), SqlType.INT4);
  }

  private Expression keys(boolean withNull) {
    List<String> keys = new ArrayList<>();
    for (int count = random.nextInt(3); count > 0; count--) {
      keys.add(withNull && random.nextInt(8) == 0 ? null : oneOf(STRINGS));
    }
    return new Expression.Constant(ArrayValue.of(SqlType.TEXT, keys), SqlType.array(SqlType.TEXT));
  }

  /// The answers of 500 calls for 20 documents each.
  private List<Object> answers(Class<?> kernel, Supplier<Expression.Call> calls) {
    List<Object> answers = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      List<String> documents = new ArrayList<>(Collections.singleton(null));
      while (documents.size() < 20) {
        documents.add(JsonText.canonical(json(random.nextInt(4), 5)));
      }
      answers.addAll(KernelCheck.agreed(calls.get(), kernel, SqlType.JSONB, documents));
    }
    return answers;
  }

  private void compareParts(Supplier<Expression.Call> calls) {
    assertThat(answers(JsonbPartKernel.class, calls).stream().filter(Objects::nonNull).count())
        .isBetween(100L, 9_000L);
  }

  private void compareTests(Supplier<Expression.Call> calls) {
    List<Object> answers = answers(JsonbTestKernel.class, calls);
    assertThat(Collections.frequency(answers, true)).isGreaterThan(100);
    assertThat(Collections.frequency(answers, false)).isGreaterThan(100);
  }

  @Test
  void steps() {
    for (String operator : List.of("->", "->>")) {
      compareParts(() -> call(operator, DOCUMENT, step()));
      compareParts(() -> call(operator, call("->", DOCUMENT, step()), step()));
    }
  }

  @Test
  void paths() {
    compareParts(() -> call("#>", DOCUMENT, keys(false)));
    compareParts(() -> call("#>>", DOCUMENT, keys(false)));
    compareParts(() -> call("jsonb_extract_path_text", DOCUMENT, key()));
  }

  @Test
  void containment() {
    compareTests(() -> call("@>", DOCUMENT, jsonb(random.nextInt(3), 2)));
    compareTests(() -> call("<@", DOCUMENT, jsonb(2, 12)));
  }

  @Test
  void existence() {
    compareTests(() -> call("?", DOCUMENT, key()));
    compareTests(() -> call("?|", DOCUMENT, keys(true)));
    compareTests(() -> call("?&", DOCUMENT, keys(true)));
  }

  @Test
  void conditionsWithPaths() {
    List<String> steps =
        Arrays.asList(
            ".a",
            ".a",
            ".b",
            ".\"\\\"\"",
            ".*",
            "[*]",
            "[0]",
            ".**",
            ".size()",
            ".type()",
            ".keyvalue().value",
            " ? (@.a == 1)",
            " ? (@ == $.a)",
            " ? (exists(@.b))");
    Supplier<String> path =
        () ->
            oneOf(List.of("$", "$", "strict $"))
                + oneOf(steps)
                + (random.nextBoolean() ? "" : oneOf(steps));
    for (String name : List.of("@?", "jsonb_path_exists")) {
      compareTests(() -> call(name, DOCUMENT, jsonpath(path.get())));
    }
    for (String name : List.of("@@", "jsonb_path_match")) {
      compareTests(() -> call(name, DOCUMENT, jsonpath(path.get() + " >= 1")));
    }
  }

  private static Expression jsonpath(String text) {
    return new Expression.Constant(text, SqlType.of(TypeKind.JSONPATH));
  }
}
