package io.massifdb.sqlfrontend.deparse;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stores the `reg*` constants that are not the oid of one relation or type. A routine is kept by
/// its id. Other names get their schema, so that no reader's search path can give them another
/// meaning.
final class NamedConstants {
  private static final SqlType TEXTS = SqlType.array(SqlType.TEXT);

  private final BindContext context;
  private final EvaluationContext session;
  private final ObjectTexts objects;

  NamedConstants(BindContext context, EvaluationContext session, ObjectTexts objects) {
    this.context = context;
    this.session = session;
    this.objects = objects;
  }

  /// Returns null unless the constant is a `regproc` or `regprocedure` of a user's routine.
  @Nullable RoutineDescriptor routine(Expr.Literal literal, TypeKind kind) {
    if (kind != TypeKind.REGPROC && kind != TypeKind.REGPROCEDURE) {
      return null;
    }
    String text = literal.text();
    // A name that is stored already may have meant another routine to its author.
    Long id = isOid(text) ? Long.valueOf(text) : literal.stored() ? null : lookUp(kind, text);
    return id != null && objects.find(id) instanceof RoutineDescriptor routine ? routine : null;
  }

  /// The text of such a constant for people and dumps.
  String shown(RoutineDescriptor routine, TypeKind kind) {
    String name = objects.ofRoutine(routine);
    return kind == TypeKind.REGPROC
        ? name
        : routine.inputTypes().stream()
            .map(it -> objects.of(it.domain() == null ? it.withoutModifiers() : it))
            .collect(Collectors.joining(",", name + "(", ")"));
  }

  /// Returns the elements of a plain array if one of them is a user's object, and else null. Such
  /// an array is stored as a constructor, so that its elements can be ids.
  @Nullable List<Expr.Literal> elements(Expr.Literal literal, SqlType type) {
    ArrayValue names = (ArrayValue) TextParser.parse(literal.text(), TEXTS, session);
    List<Expr.Literal> elements = new ArrayList<>();
    boolean ofUser = false;
    for (Object name : names.values()) {
      Long id =
          name == null || isOid((String) name)
              ? null
              : lookUp(type.elementType().kind(), (String) name);
      ofUser |= id != null && objects.find(id) != null;
      elements.add(
          new Expr.Literal(
              name == null ? Expr.Literal.Kind.NULL : Expr.Literal.Kind.STRING,
              String.valueOf(name),
              literal.position()));
    }
    return ofUser && names.equals(ArrayValue.of(SqlType.TEXT, names.values())) ? elements : null;
  }

  /// Returns the text of a constant or an array with a schema before each name of a user's object.
  String qualified(String text, SqlType type) {
    if (!type.isArray()) {
      return qualified(text, type.kind());
    }
    ArrayValue names = (ArrayValue) TextParser.parse(text, TEXTS, session);
    List<@Nullable Object> all = new ArrayList<>();
    for (Object name : names.values()) {
      all.add(name == null ? null : qualified((String) name, type.elementType().kind()));
    }
    return TextFormat.format(
        new ArrayValue(SqlType.TEXT, all, names.dimensions(), names.lowerBounds()), TEXTS, session);
  }

  private String qualified(String name, TypeKind kind) {
    if (isOid(name) || name.contains(".") || name.equals("-")) {
      return name;
    }
    Long id = lookUp(kind, name);
    Relation found = id == null ? null : objects.find(id);
    Optional<SchemaDescriptor> schema =
        found != null
            ? context.catalog().schema(found.schemaId())
            : kind == TypeKind.REGCLASS
                ? schemaOfIndex(Quoting.parseIdentifier(name))
                : Optional.empty();
    return schema.map(it -> Quoting.identifier(it.name()) + "." + name.strip()).orElse(name);
  }

  private Optional<SchemaDescriptor> schemaOfIndex(List<String> name) {
    return context.order().schemas(name).stream()
        .flatMap(it -> context.catalog().schema(context.databaseId(), it).stream())
        .filter(it -> context.catalog().tableOfIndex(it.id(), name.getLast()).isPresent())
        .findFirst();
  }

  private @Nullable Long lookUp(TypeKind kind, String name) {
    // A definition of an earlier release is migrated without its author's session.
    return name.equals("-") || session.equals(EvaluationContext.NONE)
        ? null
        : session.catalog().lookUp(kind, name.strip());
  }

  private static boolean isOid(String text) {
    return text.matches("[0-9]{1,18}");
  }
}
