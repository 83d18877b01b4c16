package io.massifdb.systemcatalog.dependency;

import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// The object at which an edge of the [DependencyGraph] ends.
public sealed interface Referenced {
  /// A table, a view, a sequence, or a user's type, routine or operator.
  ///
  /// @param columnId 0 for the object as a whole
  record OfRelation(long id, int columnId) implements Referenced {}

  /// A key that GROUP BY or ON CONFLICT relies on, by the oid of its index.
  record OfConstraint(long oid) implements Referenced {}

  /// The name is enough, since collations of one name have the same rules in all schemas.
  record OfCollation(String name) implements Referenced {}

  /// A text search configuration or dictionary.
  record OfSearchObject(long oid) implements Referenced {}

  /// A function or an operator of an extension.
  record OfFunction(Function function) implements Referenced {}

  /// A type of an extension.
  record OfType(SqlType type) implements Referenced {}

  record OfOperatorClass(OperatorClass operatorClass) implements Referenced {}

  /// Any other member of an extension: a trigger function or a template of dictionaries.
  record OfExtension(Extension owner) implements Referenced {}

  /// The extension that the object belongs to, if any.
  default @Nullable Extension extension() {
    return switch (this) {
      case OfFunction it -> Extension.of(it.function());
      case OfType it -> Extension.of(it.type());
      case OfOperatorClass it -> Extension.named(it.operatorClass().extension());
      case OfExtension it -> it.owner();
      case OfSearchObject it ->
          it.oid() == Configurations.UNACCENT.oid() ? Extension.UNACCENT : null;
      case OfRelation _, OfConstraint _, OfCollation _ -> null;
    };
  }
}
