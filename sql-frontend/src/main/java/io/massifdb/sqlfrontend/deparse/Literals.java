package io.massifdb.sqlfrontend.deparse;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.deparse.Printed.Shape;
import io.massifdb.sqlfrontend.lexer.NumberLiterals;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Prints constants. A string is read as the type that its context gives it, and its value is
/// written anew.
final class Literals {
  /// Normalizes the text of a constant.
  interface Spelling {
    String of(String text, SqlType type);
  }

  private final boolean stores;
  private final ObjectTexts objects;
  private final NamedConstants names;
  private final Spelling spelling;

  Literals(Style style, ObjectTexts objects, NamedConstants names, Spelling spelling) {
    this.names = names;
    this.stores = style == Style.STORED;
    this.objects = objects;
    this.spelling = spelling;
  }

  static boolean isUntyped(Expr expression) {
    return expression instanceof Expr.Literal literal
        && (literal.kind() == Expr.Literal.Kind.STRING || literal.kind() == Expr.Literal.Kind.NULL);
  }

  /// Prints a number or a boolean.
  Printed typed(Expr.Literal literal, SqlType type) {
    if (!literal.isNumber() || stores) {
      boolean negative = literal.text().startsWith("-");
      return new Printed(literal.text(), negative ? Shape.OPEN : Shape.CONSTANT);
    }
    String digits = NumberLiterals.parse(literal.text(), literal.position()).toPlainString();
    return labelled(digits, type.kind() == TypeKind.UNKNOWN ? SqlType.INT4 : type, true);
  }

  /// A string or NULL as a value of the type, whose modifiers and domain are left to the caller.
  ///
  /// @param label whether the type is to be said
  Printed untyped(Expr.Literal literal, SqlType type, boolean label) {
    boolean known = ObjectTexts.hasName(type);
    // The fields of an interval belong to the constant, as in PostgreSQL.
    SqlType plain = type.kind() == TypeKind.INTERVAL ? type.base() : type.withoutModifiers();
    String cast = known && label ? "::" + objects.of(plain) : "";
    if (literal.kind() == Expr.Literal.Kind.NULL) {
      return new Printed("NULL" + cast, Shape.CONSTANT);
    }
    if (!known) {
      return new Printed(quoted(literal.text()), Shape.CONSTANT);
    }
    Relation object = objectOf(literal.text(), plain);
    // The oid of a table's row type is not the table's.
    if (object != null && (plain.kind() == TypeKind.REGCLASS || object instanceof TypeDescriptor)) {
      String oid = stores ? StoredText.oid(object.id()) : quoted(objects.of(object));
      return new Printed(oid + cast, Shape.CONSTANT);
    }
    if (stores && plain.kind() == TypeKind.REGCLASS) {
      objects.requireRelation(literal.text());
    }
    if (plain.kind().isRegistered() && !literal.stored()) {
      objects.requireUsage(literal.text());
    }
    List<Expr.Literal> elements =
        stores && !literal.stored() && plain.isArray() && namesSchemaObjects(plain)
            ? names.elements(literal, plain)
            : null;
    if (elements != null) {
      List<String> texts = Each.map(elements, it -> untyped(it, plain.elementType(), true).text());
      return new Printed("ARRAY[" + String.join(", ", texts) + "]", Shape.CLOSED);
    }
    RoutineDescriptor routine =
        stores || literal.stored() ? names.routine(literal, plain.kind()) : null;
    if (routine != null) {
      String oid =
          stores ? StoredText.oid(routine.id()) : quoted(names.shown(routine, plain.kind()));
      return new Printed(oid + cast, Shape.CONSTANT);
    }
    String text =
        switch (plain.kind()) {
          case REGCONFIG, REGDICTIONARY ->
              objects.extensions.searchObject(SearchObject.Kind.of(plain.kind()), literal.text());
          default -> spelling.of(literal.text(), type.base().asRead());
        };
    if (stores && !literal.stored() && namesSchemaObjects(plain)) {
      text = names.qualified(text, plain);
    }
    if (!stores && plain.kind() == TypeKind.REGTYPE && SqlType.fromName(text) != null) {
      text = objects.extensions.reachable(text);
    }
    return stores ? new Printed(quoted(text) + cast, Shape.CONSTANT) : labelled(text, plain, label);
  }

  private static boolean namesSchemaObjects(SqlType type) {
    return switch ((type.isArray() ? type.elementType() : type).kind()) {
      case REGCLASS, REGTYPE, REGPROC, REGPROCEDURE -> true;
      default -> false;
    };
  }

  /// The user's object that a `regclass` or a `regtype` names.
  private @Nullable Relation objectOf(String text, SqlType type) {
    if (type.kind() != TypeKind.REGCLASS && type.kind() != TypeKind.REGTYPE) {
      return null;
    }
    if (text.matches("[0-9]{1,18}")) {
      return objects.find(Long.parseLong(text));
    }
    Relation named;
    try {
      List<String> name = Quoting.parseIdentifier(text);
      named =
          type.kind() == TypeKind.REGCLASS
              ? objects.find(name)
              : SqlType.fromName(text) == null ? objects.findType(name) : null;
    } catch (SqlException _) {
      // Not a valid name. Parsing it as its type reports the error.
      return null;
    }
    if (named != null) {
      objects.requireUsage(named);
    }
    return named;
  }

  /// PostgreSQL's `get_const_expr`: bare where the parser would find the type by itself.
  private Printed labelled(String text, SqlType type, boolean label) {
    boolean digit = !text.isEmpty() && Character.isDigit(text.charAt(0));
    String bare =
        switch (type.kind()) {
          case BOOLEAN -> String.valueOf(text.startsWith("t"));
          case INT4 -> digit ? text : null;
          case NUMERIC -> digit && text.contains(".") ? text : null;
          default -> null;
        };
    return new Printed(
        bare != null ? bare : quoted(text) + (label ? "::" + objects.of(type) : ""),
        Shape.CONSTANT);
  }

  static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
