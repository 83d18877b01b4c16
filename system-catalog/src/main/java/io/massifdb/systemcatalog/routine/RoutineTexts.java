package io.massifdb.systemcatalog.routine;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.catalog.routine.RoutineParameter.Mode;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.database.DatabaseView;
import java.math.BigDecimal;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// A routine as `pg_get_functiondef` and its siblings print it.
public final class RoutineTexts {

  private final RoutineDescriptor routine;

  private final DatabaseView database;
  private final java.util.function.Function<SqlType, String> types;

  /// @param types names a type for the session's search path
  public RoutineTexts(
      RoutineDescriptor routine,
      DatabaseView database,
      java.util.function.Function<SqlType, String> types) {
    this.routine = routine;
    this.database = database;
    this.types = types;
  }

  /// Returns the result of the named `pg_get_function…` function.
  public @Nullable String get(String function) {
    return switch (function) {
      case "pg_get_function_arguments" -> arguments(true);
      case "pg_get_function_identity_arguments" -> arguments(false);
      case "pg_get_function_result" -> isProcedure() ? null : result();
      case "pg_get_function_sqlbody" -> routine.body().isStandard() ? standardBody() : null;
      default -> definition();
    };
  }

  /// The text of a `regproc`, which has the schema unless the name alone is unique.
  public String name() {
    List<RoutineDescriptor> namesakes =
        CatalogRoutines.visible(
            List.of(routine.name()),
            database.catalog(),
            routine.databaseId(),
            database.searchPath());
    return namesakes.size() == 1 && namesakes.getFirst().id() == routine.id()
        ? Quoting.identifier(routine.name())
        : qualified(routine);
  }

  /// The text of a `regprocedure`.
  public String signature() {
    return CatalogRoutines.visibleName(routine, database.catalog(), database.searchPath())
        + "("
        + String.join(",", Each.map(routine.inputTypes(), types))
        + ")";
  }

  private String qualified(Relation object) {
    return Quoting.identifier(database.schemaName(object.schemaId()))
        + "."
        + Quoting.identifier(object.name());
  }

  private boolean isProcedure() {
    return routine.kind() == RoutineDescriptor.Kind.PROCEDURE;
  }

  private String arguments(boolean withDefaults) {
    StringJoiner all = new StringJoiner(", ");
    for (int i = 0; i < routine.parameters().size(); i++) {
      RoutineParameter parameter = routine.parameters().get(i);
      if (parameter.mode() != Mode.TABLE) {
        String fallback = withDefaults ? defaultOf(routine, i, database) : null;
        all.add(
            (parameter.mode() == Mode.IN && !isProcedure() ? "" : parameter.mode() + " ")
                + declaration(parameter)
                + (fallback == null ? "" : " DEFAULT " + fallback));
      }
    }
    return all.toString();
  }

  public static @Nullable String defaultOf(
      RoutineDescriptor routine, int place, DatabaseView database) {
    String text = routine.parameters().get(place).defaultSql();
    return text == null
        ? null
        : database.text(new Definition(routine, Definition.Kind.PARAMETER_DEFAULT, place, text));
  }

  private String declaration(RoutineParameter parameter) {
    return (parameter.name().isEmpty() ? "" : Quoting.identifier(parameter.name()) + " ")
        + types.apply(parameter.type());
  }

  private String result() {
    List<RoutineParameter> columns =
        Each.filter(routine.parameters(), it -> it.mode() == Mode.TABLE);
    return columns.isEmpty()
        ? (routine.returnsSet() ? "SETOF " : "") + types.apply(routine.result())
        : "TABLE(" + String.join(", ", Each.map(columns, this::declaration)) + ")";
  }

  private String definition() {
    if (routine.kind() == RoutineDescriptor.Kind.AGGREGATE) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "\"" + routine.name() + "\" is an aggregate function");
    }
    StringBuilder text = new StringBuilder("CREATE OR REPLACE " + routine.kind() + " ");
    text.append(qualified(routine)).append('(').append(arguments(true)).append(")\n");
    if (!isProcedure()) {
      text.append(" RETURNS ").append(result()).append('\n');
    }
    text.append(" LANGUAGE ").append(routine.body().language()).append('\n').append(options());
    for (DefaultSetting setting : routine.options().settings()) {
      List<String> values =
          setting.name().equals("search_path")
              ? Each.map(List.of(setting.value().split(", ", -1)), RoutineTexts::unquoted)
              : List.of(setting.value());
      text.append(" SET ").append(Quoting.identifier(setting.name())).append(" TO ");
      text.append(String.join(", ", Each.map(values, it -> "'" + it.replace("'", "''") + "'")))
          .append('\n');
    }
    return text.append(routine.body().isStandard() ? standardBody() : quotedBody())
        .append('\n')
        .toString();
  }

  private static String unquoted(String name) {
    return name.startsWith("\"") && name.length() > 1
        ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
        : name;
  }

  private String options() {
    RoutineOptions options = routine.options();
    RoutineOptions initial = RoutineOptions.initial(routine.returnsSet());
    String text =
        (options.volatility() == initial.volatility() ? "" : " " + options.volatility())
            + (options.parallel() == initial.parallel() ? "" : " PARALLEL " + options.parallel())
            + (options.strict() ? " STRICT" : "")
            + (options.securityDefiner() ? " SECURITY DEFINER" : "")
            + (options.leakproof() ? " LEAKPROOF" : "")
            + (options.cost() == initial.cost() ? "" : " COST " + number(options.cost()))
            + (options.rows() == initial.rows() ? "" : " ROWS " + number(options.rows()));
    return text.isEmpty() ? "" : text + "\n";
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private String quotedBody() {
    String source = routine.body().source();
    StringBuilder quote = new StringBuilder("$" + routine.kind().word());
    while (source.contains(quote)) {
      quote.append('x');
    }
    return "AS " + quote + "$" + source + quote + "$";
  }

  private String standardBody() {
    Definition written = Definition.bodyOf(routine);
    String source = written.text();
    if (StoredText.isResolved(source)) {
      source = requireNonNull(database.text(written)).strip();
      source += routine.body().form() == RoutineBody.Form.RETURN || source.isEmpty() ? "" : ";";
    }
    return routine.body().form() == RoutineBody.Form.RETURN
        ? "RETURN " + source
        : "BEGIN ATOMIC\n" + (source.isEmpty() ? "" : " " + source + "\n") + "END";
  }
}
