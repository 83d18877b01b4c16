package io.massifdb.systemcatalog.definition;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.Map;
import java.util.stream.Collectors;

/// Prints the operator classes and the storage parameters of an index.
final class IndexClauses {

  private IndexClauses() {}

  /// The class of a key with a space before it; empty for a default class without options.
  static String operatorClass(TableIndex found, int place, SqlType type, DatabaseView database) {
    Declarations.OfKey declared = found.declared().key(place);
    IndexMethod method = found.index().method();
    OperatorClass inverted = method == null ? null : method.operatorClass(place);
    if (inverted != null) {
      return inverted.isDefault() && declared.options().isEmpty()
          ? ""
          : " "
              + ExtensionCatalog.qualified(
                  Extension.named(inverted.extension()), inverted.name(), database)
              + list(" (", declared.options());
    }
    if (declared.operatorClass().isEmpty()) {
      return "";
    }
    OrderedClass named =
        OrderedClass.of(
            AccessMethods.of(found.table(), found.index()), declared.operatorClass(), type);
    return " " + ExtensionCatalog.qualified(named.extension(), named.name(), database);
  }

  /// The WITH clause with a space before it, or empty.
  static String parameters(TableIndex found) {
    return list(" WITH (", AccessMethods.options(found));
  }

  private static String list(String opening, OptionList options) {
    return options.isEmpty()
        ? ""
        : options.values().entrySet().stream()
            .map(IndexClauses::option)
            .collect(Collectors.joining(", ", opening, ")"));
  }

  private static String option(Map.Entry<String, String> option) {
    String value = option.getValue();
    return Quoting.identifier(option.getKey())
        + "="
        + (Quoting.identifier(value).equals(value) ? value : Quoting.literal(value));
  }
}
