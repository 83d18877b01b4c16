package io.massifdb.sqlengine.statement.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.transaction.AsOfTimestamp;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.TextArgument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The values of a statement's [TextArgument]s. No error quotes a secret.
public final class JobArguments {
  private final List<@Nullable Object> values;
  private final List<@Nullable SqlType> types;
  private final EvaluationContext evaluation;

  JobArguments(Arguments bound, EvaluationContext evaluation) {
    this.values = bound.values();
    this.types = bound.types();
    this.evaluation = evaluation;
  }

  /// The types of a statement's parameters: text, unless the client has named another.
  public static List<SqlType> parameterTypes(
      ParsedStatement parsed, List<@Nullable SqlType> given) {
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < parsed.parameterCount(); i++) {
      types.add(Objects.requireNonNullElse(i < given.size() ? given.get(i) : null, SqlType.TEXT));
    }
    return types;
  }

  public EvaluationContext evaluation() {
    return evaluation;
  }

  public String text(TextArgument argument) {
    if (argument.constant() != null) {
      return argument.constant();
    }
    Object value = values.get(argument.parameter());
    if (value == null) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "parameter " + argument + " must not be null");
    }
    SqlType type = Objects.requireNonNull(types.get(argument.parameter()));
    return TextFormat.format(value, type, evaluation);
  }

  /// Resolves an AS OF SYSTEM TIME argument, given the oracle's current time.
  public Timestamp moment(TextArgument argument, long nowMillis) {
    AsOf asOf = new AsOf(AsOf.Kind.EXACT, text(argument), 0);
    return Timestamp.endOfMillis(AsOfTimestamp.millis(asOf, nowMillis, evaluation));
  }

  public @Nullable String option(Map<String, TextArgument> options, String name) {
    TextArgument argument = options.get(name);
    return argument == null ? null : text(argument);
  }

  /// Like [#option], but the option must have a value.
  public @Nullable String secret(Map<String, TextArgument> options, String name) {
    if (TextArgument.PRESENT.equals(options.get(name))) {
      throw new SqlException(SqlState.SYNTAX_ERROR, name + " requires a value");
    }
    return option(options, name);
  }

  public boolean flag(Map<String, TextArgument> options, String name, boolean otherwise) {
    String text = option(options, name);
    return switch (text == null ? Boolean.toString(otherwise) : text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "on", "1" -> true;
      case "false", "f", "off", "0" -> false;
      default -> throw new SqlException(SqlState.SYNTAX_ERROR, name + " requires a Boolean value");
    };
  }

  /// Throws 0A000 for any other option.
  public void requireKnown(Map<String, TextArgument> options, String... known) {
    for (String name : options.keySet()) {
      if (!List.of(known).contains(name)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "option \"" + name + "\" is not supported",
            null,
            "The options are " + String.join(", ", known) + ".");
      }
    }
  }
}
