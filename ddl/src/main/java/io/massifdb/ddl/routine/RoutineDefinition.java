package io.massifdb.ddl.routine;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor.Kind;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.catalog.routine.RoutineParameter.Mode;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.RoutineChange.Create;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// CREATE [OR REPLACE] FUNCTION and PROCEDURE. The session checks the body afterwards.
final class RoutineDefinition {
  private static final int PARAMETERS_MAX = 100;

  private RoutineDefinition() {}

  static SchemaChange create(Create written, OptionChanges options, DdlContext given) {
    Create create = SystemResults.spelledOut(written, given);
    DdlContext context = given.forCreating(create.name(), false);
    SchemaDescriptor schema = context.targetSchema(create.name());
    RoutineBody body = create.body();
    if (!RoutineBody.LANGUAGES.contains(body.language())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "routines in language \"" + body.language() + "\" are not supported",
          null,
          "Write the routine in sql or plpgsql.");
    }
    context.requireLanguage(body.language());
    Kind kind = Kind.valueOf(create.word().name());
    List<RoutineParameter> parameters = Signatures.parameters(create.parameters(), context);
    check(parameters, kind);
    SqlType result = result(create, parameters, context);
    checkPseudoTypes(parameters, result, body);
    if (body.isStandard()) {
      body =
          new RoutineBody(
              body.language(), body.source(), body.form(), context.searchPath(), List.of(), null);
    }
    RoutineDescriptor routine =
        new RoutineDescriptor(
            0,
            context.databaseId(),
            schema.id(),
            DdlContext.last(create.name()),
            1,
            Owner.named(context.user()),
            RoutineDescriptor.OF_EVERYBODY,
            kind,
            parameters,
            result,
            create.returnsSet(),
            body,
            options.applied(create.options(), RoutineOptions.initial(create.returnsSet()), kind),
            null);
    Deparser deparser = context.deparser();
    Relation resolved =
        Definition.rewritten(
            routine, it -> it.kind() == Definition.Kind.ROUTINE ? it.text() : deparser.stored(it));
    return store(
        withResolvedBody((RoutineDescriptor) resolved, context), create.orReplace(), context);
  }

  /// A body that the deparser cannot print stays as it is, and so does one that may call the
  /// routine itself. The session checks those once the routine exists.
  private static RoutineDescriptor withResolvedBody(RoutineDescriptor routine, DdlContext context) {
    Deparser deparser = context.deparser();
    if (!routine.body().isStandard()) {
      return routine;
    }
    try {
      SqlBodies.checkAsNew(routine.body());
      return routine.withBody(routine.body().resolved(deparser.stored(Definition.bodyOf(routine))));
    } catch (SqlException e) {
      Work.checkpoint();
      if (!e.state().equals(SqlState.FEATURE_NOT_SUPPORTED)
          && !e.state().equals(SqlState.UNDEFINED_FUNCTION)) {
        throw e;
      }
      return routine;
    }
  }

  /// @param routine the new routine, which has no id yet
  static SchemaChange store(RoutineDescriptor routine, boolean orReplace, DdlContext context) {
    RoutineDescriptor old = Signatures.namesake(routine, context);
    if (old != null && !orReplace) {
      throw new SqlException(
          SqlState.DUPLICATE_FUNCTION,
          "function \"" + routine.name() + "\" already exists with same argument types");
    }
    if (old != null) {
      context.requireOwner(old);
      checkReplacement(old, routine);
    }
    RoutineDescriptor kept = old == null ? routine : old;
    RoutineDescriptor stored =
        new RoutineDescriptor(
            old == null ? context.newId().getAsLong() : old.id(),
            routine.databaseId(),
            routine.schemaId(),
            routine.name(),
            kept.version(),
            kept.owner(),
            kept.privileges(),
            routine.kind(),
            routine.parameters(),
            routine.result(),
            routine.returnsSet(),
            routine.body(),
            routine.options(),
            kept.comment());
    // Scripts often repeat an unchanged definition. That must not create a catalog version and
    // invalidate plans.
    return SchemaChange.of(
        stored.equals(old)
            ? context.catalog()
            : context.catalog().with(stored.withVersion(old == null ? 1 : old.version() + 1)));
  }

  static void check(List<RoutineParameter> parameters, Kind kind) {
    if (parameters.stream().filter(it -> it.mode().isInput()).count() > PARAMETERS_MAX) {
      throw new SqlException(
          SqlState.TOO_MANY_ARGUMENTS,
          "functions cannot have more than " + PARAMETERS_MAX + " arguments");
    }
    Set<String> inputs = new HashSet<>();
    Set<String> outputs = new HashSet<>();
    boolean variadic = false;
    boolean defaults = false;
    for (RoutineParameter parameter : parameters) {
      Mode mode = parameter.mode();
      String name = parameter.name();
      if (!name.isEmpty()
          && ((mode.isInput() && !inputs.add(name)) || (mode.isOutput() && !outputs.add(name)))) {
        throw invalid("parameter name \"" + name + "\" used more than once");
      }
      boolean passed = mode.isInput() || kind == Kind.PROCEDURE;
      if (passed && variadic) {
        throw invalid(
            "VARIADIC parameter must be the last "
                + (mode.isInput() ? "input " : "")
                + "parameter");
      }
      if (parameter.defaultSql() != null && !mode.isInput()) {
        throw invalid("only input parameters can have default values");
      }
      if (passed && defaults && parameter.defaultSql() == null) {
        throw invalid(
            mode.isInput()
                ? "input parameters after one with a default value must also have defaults"
                : "procedure OUT parameters cannot appear after one with a default value");
      }
      if (mode == Mode.VARIADIC && CatalogRoutines.variadicElement(parameter.type()) == null) {
        throw invalid("VARIADIC parameter must be an array");
      }
      variadic |= mode == Mode.VARIADIC;
      defaults |= parameter.defaultSql() != null;
    }
    if (Each.any(parameters, it -> it.mode() == Mode.TABLE)
        && Each.any(parameters, it -> it.mode() == Mode.OUT || it.mode() == Mode.INOUT)) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "OUT and INOUT arguments aren't allowed in TABLE functions");
    }
  }

  private static SqlType result(
      Create create, List<RoutineParameter> parameters, DdlContext context) {
    List<RowType.Field> fields = new ArrayList<>();
    for (RoutineParameter it : Each.filter(parameters, each -> each.mode().isOutput())) {
      String name = it.name().isEmpty() ? "column" + (fields.size() + 1) : it.name();
      fields.add(new RowType.Field(name, it.type()));
    }
    if (create.word() == RoutineChange.Word.PROCEDURE) {
      return fields.isEmpty() ? SqlType.VOID : SqlType.row(RowType.of(fields));
    }
    RoutineChange.TypeName named = create.result();
    SqlType declared = named == null ? null : Signatures.type(named, context);
    if (fields.isEmpty()) {
      if (declared == null) {
        throw invalid("function result type must be specified");
      }
      return declared;
    }
    SqlType implied =
        fields.size() == 1 ? fields.getFirst().type() : SqlType.row(RowType.of(fields));
    if (declared != null && declared.catalogOid() != implied.catalogOid()) {
      throw invalid(
          "function result type must be " + implied.displayName() + " because of OUT parameters");
    }
    return implied;
  }

  /// A polymorphic type needs an input of its family, and a range needs a range.
  private static boolean isDetermined(SqlType type, List<RoutineParameter> parameters) {
    String name = type.sqlName();
    return !type.kind().isPolymorphic()
        || parameters.stream()
            .filter(it -> it.mode().isInput() && it.type().kind().isPolymorphic())
            .map(it -> it.type().sqlName())
            .anyMatch(it ->
                it.startsWith("anycompatible") == name.startsWith("anycompatible")
                    && (it.endsWith("range") || !name.endsWith("range")));
  }

  private static void checkPseudoTypes(
      List<RoutineParameter> parameters, SqlType result, RoutineBody body) {
    boolean sql = body.language().equals(RoutineBody.SQL);
    boolean polymorphic =
        Each.any(parameters, it -> it.mode().isInput() && it.type().kind().isPolymorphic());
    if (polymorphic && body.isStandard()) {
      throw invalid("SQL function with unquoted function body cannot have polymorphic arguments");
    }
    if (!isDetermined(result, parameters)
        || !Each.all(parameters, it -> isDetermined(it.type(), parameters))) {
      throw invalid("cannot determine result data type");
    }
    if (isOpaque(result)
        && result.kind() != TypeKind.VOID
        && (sql
            || (result.kind() != TypeKind.TRIGGER && result.kind() != TypeKind.EVENT_TRIGGER))) {
      throw refused(sql, "return type " + result.displayName());
    }
    if (result.kind() == TypeKind.TRIGGER && !parameters.isEmpty()) {
      throw invalid("trigger functions cannot have declared arguments");
    }
    if (result.kind() == TypeKind.EVENT_TRIGGER && !parameters.isEmpty()) {
      throw invalid("event trigger functions cannot have declared arguments");
    }
    for (RoutineParameter parameter : parameters) {
      SqlType type = parameter.type();
      if (isOpaque(type) || (sql && parameter.mode().isInput() && type.equals(SqlType.RECORD))) {
        throw refused(sql, (sql ? "have arguments of type " : "accept type ") + type.displayName());
      }
    }
  }

  private static boolean isOpaque(SqlType type) {
    return switch (type.kind()) {
      case ANY, CSTRING, INTERNAL, TRIGGER, EVENT_TRIGGER, PG_DDL_COMMAND, VOID, UNKNOWN -> true;
      default -> false;
    };
  }

  private static SqlException refused(boolean sql, String what) {
    return sql
        ? invalid("SQL functions cannot " + what)
        : new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "PL/pgSQL functions cannot " + what);
  }

  /// Refuses a replacement that would change the meaning of stored calls.
  private static void checkReplacement(RoutineDescriptor old, RoutineDescriptor now) {
    if (old.kind() != now.kind()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "cannot change routine kind");
    }
    if (old.returnsSet() != now.returnsSet() || !shape(old.result()).equals(shape(now.result()))) {
      throw irreplaceable("cannot change return type of existing function", old);
    }
    for (int i = 0; i < old.inputs().size(); i++) {
      RoutineParameter before = old.inputs().get(i);
      RoutineParameter after = now.inputs().get(i);
      if (!before.name().isEmpty() && !before.name().equals(after.name())) {
        throw irreplaceable("cannot change name of input parameter \"" + before.name() + "\"", old);
      }
      if (before.defaultSql() != null && after.defaultSql() == null) {
        throw irreplaceable("cannot remove parameter defaults from existing function", old);
      }
    }
  }

  private static List<String> shape(SqlType type) {
    return type.user() instanceof RowType row && !row.isNamed()
        ? Each.map(row.fields(), it -> it.name() + " " + it.type().catalogOid())
        : List.of(Integer.toString(type.catalogOid()));
  }

  private static SqlException irreplaceable(String message, RoutineDescriptor old) {
    return new SqlException(
        SqlState.INVALID_FUNCTION_DEFINITION,
        message,
        null,
        "Use DROP " + old.kind() + " " + old.signature() + " first.");
  }

  static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_FUNCTION_DEFINITION, message);
  }
}
