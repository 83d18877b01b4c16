package io.massifdb.ddl.routine;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.catalog.routine.RoutineParameter.Mode;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.RoutineChange.Name;
import io.massifdb.sqlfrontend.tree.RoutineChange.Parameter;
import io.massifdb.sqlfrontend.tree.RoutineChange.TypeName;
import io.massifdb.sqlfrontend.tree.RoutineChange.Word;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Resolves the types and signatures in statements about routines.
public final class Signatures {
  private Signatures() {}

  /// A signature keeps domains, and no lengths or precisions.
  static SqlType type(TypeName name, DdlContext context) {
    SqlType type =
        name.column().isEmpty()
            ? context.resolveForColumn(name.type())
            : columnType(name.column(), context);
    return type.user() != null ? type : type.withoutModifiers();
  }

  private static SqlType columnType(List<String> parts, DdlContext context) {
    SqlIdentifier table =
        new SqlIdentifier(
            parts.subList(0, parts.size() - 1), org.apache.calcite.sql.parser.SqlParserPos.ZERO);
    if (context.existing(table) instanceof TableDescriptor found) {
      for (ColumnDescriptor column : found.visibleColumns()) {
        if (column.name().equals(parts.getLast())) {
          return column.type();
        }
      }
    }
    throw new SqlException(
        SqlState.UNDEFINED_COLUMN,
        "column \"%s\" of relation \"%s\" does not exist"
            .formatted(parts.getLast(), DdlContext.last(table)));
  }

  static List<RoutineParameter> parameters(List<Parameter> given, DdlContext context) {
    return Each.map(
        given,
        it ->
            new RoutineParameter(
                it.name(),
                Objects.requireNonNullElse(it.mode(), Mode.IN),
                type(it.type(), context),
                it.defaultSql()));
  }

  static List<RoutineDescriptor> visible(SqlIdentifier name, DdlContext context) {
    context.order().requireUsage(name.names, context.rights());
    return CatalogRoutines.visible(
        name.names, context.catalog(), context.databaseId(), context.searchPath());
  }

  /// Returns null if no routine matches.
  public static @Nullable RoutineDescriptor find(Name name, DdlContext context) {
    List<RoutineDescriptor> all = visible(name.name(), context);
    List<Parameter> given = name.parameters();
    if (given == null) {
      List<RoutineDescriptor> found = Each.filter(all, it -> isOfKind(it, name.word()));
      if (Each.any(
          found, it -> !CatalogRoutines.areSame(it.inputTypes(), found.getFirst().inputTypes()))) {
        throw new SqlException(
            SqlState.AMBIGUOUS_FUNCTION,
            "%s name \"%s\" is not unique".formatted(name.word().lowerCase(), dotted(name)),
            null,
            "Specify the argument list to select the %s unambiguously."
                .formatted(name.word().lowerCase()));
      }
      return found.isEmpty() ? null : found.getFirst();
    }
    List<SqlType> types = inputTypes(given, context);
    for (RoutineDescriptor routine : all) {
      // The outputs of a procedure may be listed without their modes.
      boolean withOutputs =
          routine.kind() == RoutineDescriptor.Kind.PROCEDURE
              && Each.all(given, it -> it.mode() == null)
              && CatalogRoutines.areSame(
                  Each.map(routine.parameters(), RoutineParameter::type), types);
      if (withOutputs || CatalogRoutines.areSame(routine.inputTypes(), types)) {
        if (!isOfKind(routine, name.word())) {
          throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE,
              (name.word() == Word.AGGREGATE ? "function %s is not an %s" : "%s is not a %s")
                  .formatted(text(name, types), name.word().lowerCase()));
        }
        return routine;
      }
    }
    return null;
  }

  public static RoutineDescriptor existing(Name name, DdlContext context) {
    RoutineDescriptor found = find(name, context);
    if (found == null) {
      throw missing(name, context);
    }
    return found;
  }

  static SqlException missing(Name name, DdlContext context) {
    List<Parameter> given = name.parameters();
    String word = name.word() == Word.ROUTINE ? "function" : name.word().lowerCase();
    return new SqlException(
        SqlState.UNDEFINED_FUNCTION,
        given == null
            ? "could not find a %s named \"%s\"".formatted(word, dotted(name))
            : "%s %s does not exist".formatted(word, text(name, inputTypes(given, context))));
  }

  static List<SqlType> inputTypes(List<Parameter> given, DdlContext context) {
    return parameters(given, context).stream()
        .filter(it -> it.mode().isInput())
        .map(RoutineParameter::type)
        .toList();
  }

  private static boolean isOfKind(RoutineDescriptor routine, Word word) {
    return switch (word) {
      case ROUTINE -> !routine.isOperator();
      case OPERATOR -> routine.isOperator();
      case FUNCTION -> routine.kind() != RoutineDescriptor.Kind.PROCEDURE && !routine.isOperator();
      case PROCEDURE -> routine.kind() == RoutineDescriptor.Kind.PROCEDURE;
      case AGGREGATE -> routine.kind() == RoutineDescriptor.Kind.AGGREGATE;
    };
  }

  private static String dotted(Name name) {
    return String.join(".", name.name().names);
  }

  private static String text(Name name, List<SqlType> types) {
    return dotted(name) + "(" + String.join(", ", Each.map(types, SqlType::displayName)) + ")";
  }

  /// Returns the routine in the same schema with the same name and input types, or null.
  static @Nullable RoutineDescriptor namesake(RoutineDescriptor routine, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    String schema = catalog.schema(routine.schemaId()).orElseThrow().name();
    return catalog.routines(routine.databaseId(), schema, routine.name()).stream()
        .filter(it -> CatalogRoutines.areSame(it.inputTypes(), routine.inputTypes()))
        .findFirst()
        .orElse(null);
  }
}
