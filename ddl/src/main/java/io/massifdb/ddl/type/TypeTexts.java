package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Dependencies;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserValues;
import io.massifdb.sqlfrontend.parser.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The catalog keeps values and expressions as text, in which labels and fields stand by name. When
 * a type changes, the constants of columns follow it; a change that other texts would not survive
 * is refused.
 */
final class TypeTexts {
  /** A string, perhaps with a cast. */
  private static final Pattern CONSTANT =
      Pattern.compile("'((?:[^']|'')*+)'(\\s*::[\\w\"., \\[\\]]+)?");

  private TypeTexts() {}

  /** With a new definition of its type. */
  static ColumnDescriptor retyped(ColumnDescriptor column, SqlType type) {
    ColumnDescriptor changed = column.withType(type);
    if (type.equals(column.type()) || !(type.isEnum() || holdsRows(type))) {
      return changed;
    }
    String missing = column.missing();
    if (missing != null) {
      changed = changed.withMissing(UserValues.respelled(missing, column.type(), type));
    }
    Matcher constant = CONSTANT.matcher(Objects.requireNonNullElse(column.defaultSql(), ""));
    if (constant.matches()) {
      String text = UserValues.respelled(constant.group(1).replace("''", "'"), column.type(), type);
      changed =
          changed.withDefault(
              Quoting.literal(text) + Objects.requireNonNullElse(constant.group(2), ""));
    }
    return changed;
  }

  private static boolean holdsRows(SqlType type) {
    return (type.isArray() ? type.elementType() : type).row() != null;
  }

  /** A name without schema is taken to mean what is beside the table, or else in {@code public}. */
  static boolean names(
      String sql, TypeDescriptor type, TableDescriptor table, CatalogSnapshot catalog) {
    List<String> path =
        List.of(catalog.schema(table.schemaId()).map(SchemaDescriptor::name).orElse(""), "public");
    return ObjectNames.in(sql).stream()
        .filter(name -> name.getLast().equals(type.name()) && name.size() <= 2)
        .flatMap(name -> CatalogNames.relation(name, catalog, type.databaseId(), path).stream())
        .anyMatch(found -> found.id() == type.id());
  }

  static void requireNoLabel(TypeDescriptor type, String label, DdlContext context) {
    String quoted = Pattern.quote(label.replace("'", "''"));
    requireNone(
        Pattern.compile("['{(,\"]" + quoted + "['}),\"]"),
        "label \"" + label + "\"",
        type,
        context);
  }

  /** A field follows a parenthesis or a bracket and a dot; {@code *} stands for all. */
  static void requireNoField(TypeDescriptor type, String field, DdlContext context) {
    requireNone(
        Pattern.compile("(?i)[)\\]][\\w\\s\".]*\\.\\s*(\\*|\"?" + Pattern.quote(field) + "\\b)"),
        "field \"" + field + "\"",
        type,
        context);
  }

  /** Looks at the tables with a column of the type, and at the views over them. */
  private static void requireNone(
      Pattern mention, String what, TypeDescriptor type, DdlContext context) {
    for (TableDescriptor table : TypeUses.tables(type, context.catalog())) {
      List<TableDescriptor> relations =
          new ArrayList<>(Dependencies.viewsOver(table, context.catalog()));
      relations.add(table);
      for (TableDescriptor relation : relations) {
        if (texts(relation, type).anyMatch(text -> mention.matcher(text).find())) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot alter type \"%s\" because the definition of \"%s\" names %s"
                  .formatted(type.name(), relation.name(), what),
              null,
              "Drop that view, check, index or default, and create it again afterwards.");
        }
      }
    }
  }

  /** Of the defaults only those of columns of the type matter, and not the constants. */
  private static Stream<String> texts(TableDescriptor relation, TypeDescriptor type) {
    List<String> texts = new ArrayList<>();
    texts.add(Objects.requireNonNullElse(relation.viewSql(), ""));
    relation.checks().forEach(check -> texts.add(check.expressionSql()));
    for (ColumnDescriptor column : relation.columns()) {
      String sql = Objects.requireNonNullElse(column.defaultSql(), "");
      if (column.isGenerated()
          || (TypeUses.uses(column.type(), type.type()) && !CONSTANT.matcher(sql).matches())) {
        texts.add(sql);
      }
    }
    return texts.stream();
  }
}
