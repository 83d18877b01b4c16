package io.massifdb.catalog.extension;

import io.massifdb.catalog.CatalogExtensions;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.extension.Extension;
import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.DictionaryTemplate;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds what needs an extension or a text search configuration.
public final class ExtensionUses {
  private ExtensionUses() {}

  /// The comment that stands beside each of the extension's names in a stored definition.
  public static String mark(Extension extension) {
    return "/*" + extension.sqlName() + "*/";
  }

  public static boolean uses(Definition definition, Extension extension) {
    return definition.text().contains(mark(extension))
        || (definition.kind() == Definition.Kind.TRIGGER
            && definition.trigger().action().isOf(extension))
        || Extension.alwaysKnownFunctions().stream()
            .anyMatch(it ->
                Extension.of(FunctionLibrary.functions(it).getFirst()) == extension
                    && calls(definition.text(), it));
  }

  private static boolean calls(String text, String function) {
    return text.contains(function + "(")
        && Pattern.compile("\\b" + function + "\\(").matcher(text).find();
  }

  public static boolean uses(Definition definition, SearchObject object) {
    return definition
        .text()
        .contains("'" + object.oid() + "'::" + object.kind().reference().catalogName());
  }

  /// Whether the first is a configuration that has the second as a dictionary.
  public static boolean uses(SearchObject user, SearchObject dictionary) {
    return user instanceof DefinedConfiguration it
        && it.configuration().uses(each -> each.oid() == dictionary.oid());
  }

  public static boolean uses(SearchObject object, Extension extension) {
    return extension == Extension.UNACCENT
        && switch (object) {
          case DefinedConfiguration it ->
              it.configuration().uses(Dictionary.Unaccenting.class::isInstance);
          case DefinedDictionary it -> it.template() == DictionaryTemplate.UNACCENT;
        };
  }

  public static boolean uses(SqlType type, Extension extension) {
    return CatalogExtensions.of(type).anyMatch(extension::equals);
  }

  /// The row type of a table outlasts the columns that it loses.
  private static boolean names(SqlType type, Extension extension) {
    RowType row = (type.isArray() ? type.elementType() : type).row();
    return (row == null || !row.isOfTable()) && uses(type, extension);
  }

  /// Whether the object has a column, a value, a definition or an index of the extension's.
  public static boolean uses(Relation object, Extension extension) {
    return Each.any(Definition.of(object), it -> uses(it, extension))
        || (object instanceof TypeDescriptor type && uses(type.type(), extension))
        || (object instanceof RoutineDescriptor routine
            && (names(routine.result(), extension)
                || Each.any(routine.parameters(), it -> names(it.type(), extension))))
        || (object instanceof TableDescriptor table
            && (Each.any(table.visibleColumns(), it -> uses(it.type(), extension))
                || !indexes(table, extension).isEmpty()));
  }

  /// The table's indexes that have an operator class of the extension.
  public static List<IndexDescriptor> indexes(TableDescriptor table, Extension extension) {
    return table.indexes().stream().filter(it -> hasClassOf(it.method(), extension)).toList();
  }

  private static boolean hasClassOf(@Nullable IndexMethod method, Extension extension) {
    return method != null
        && IntStream.range(0, method.classes().size())
            .mapToObj(method::operatorClass)
            .anyMatch(it -> it != null && it.extension().equals(extension.sqlName()));
  }
}
