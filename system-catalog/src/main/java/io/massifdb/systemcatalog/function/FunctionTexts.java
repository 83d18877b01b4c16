package io.massifdb.systemcatalog.function;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Signatures of functions as `pg_get_function_arguments` and `pg_get_function_result` print them.
final class FunctionTexts {
  /// The last argument of these aggregates is the expression of WITHIN GROUP.
  private static final Set<String> ORDERED_SET =
      Set.of("percentile_cont", "percentile_disc", "mode");

  private static final Set<String> HYPOTHETICAL_SET =
      Set.of("rank", "dense_rank", "percent_rank", "cume_dist");

  private final FunctionCatalog.Entry entry;
  private final RegisteredNames names;

  FunctionTexts(FunctionCatalog.Entry builtIn, RegisteredNames names, DatabaseView database) {
    this.entry = ExtensionCatalog.declared(builtIn, database);
    this.names = names;
  }

  String types() {
    return String.join(", ", entry.arguments().stream().map(this::type).toList());
  }

  String arguments(boolean withDefaults) {
    List<String> texts = Each.map(entry.parameters(), it -> parameter(it, withDefaults));
    if (ORDERED_SET.contains(entry.name())) {
      return (texts.size() > 1 ? texts.getFirst() + " " : "") + "ORDER BY " + texts.getLast();
    }
    String list = String.join(", ", texts);
    return HYPOTHETICAL_SET.contains(entry.name()) && entry.kind().equals("a")
        ? list + " ORDER BY " + list
        : list;
  }

  private String parameter(Parameter parameter, boolean withDefault) {
    String mode =
        switch (parameter.mode()) {
          case "o" -> "OUT ";
          case "v" -> "VARIADIC ";
          default -> "";
        };
    return mode
        + (parameter.name().isEmpty() ? "" : Quoting.identifier(parameter.name()) + " ")
        + type(parameter.type())
        + (withDefault && parameter.defaultSql() != null
            ? " DEFAULT " + parameter.defaultSql()
            : "");
  }

  String result() {
    return (entry.returnsSet() ? "SETOF " : "") + type(entry.result());
  }

  /// The type of an extension has its schema unless the search path finds it.
  private String type(long oid) {
    SqlType type = SqlType.fromOid((int) oid, -1);
    return type == null || Extension.of(type) != null
        ? Objects.requireNonNullElse(names.display(TypeKind.REGTYPE, oid), "???")
        : type.displayName();
  }
}
