package io.massifdb.sqlfrontend.deparse;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeSpelling;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Prints the names of extension and text search objects. The stored style puts an extension's
/// object in `pg_catalog`; other styles add its schema unless that is on the search path.
final class ExtensionTexts {
  private final CatalogExtensions extensions;
  private final List<String> searchPath;
  private final boolean stores;
  private final BindContext context;

  ExtensionTexts(BindContext context, boolean stores) {
    this.extensions = new CatalogExtensions(context.catalog(), context.databaseId());
    this.searchPath = context.searchPath();
    this.stores = stores;
    this.context = context;
  }

  private String qualifier(@Nullable Extension owner) {
    if (owner == null) {
      return "";
    }
    return stores
        ? SystemSchemas.PG_CATALOG + "." + mark(owner)
        : extensions.qualifier(owner, searchPath);
  }

  /// Format 6 has this comment beside each name, and nodes of that version search for it.
  private static String mark(Extension extension) {
    return "/*" + extension.sqlName() + "*/";
  }

  String type(SqlType type) {
    if (type.user() instanceof UserType.Name name) {
      SqlType builtIn = SqlType.fromName(name.parts().getLast());
      return builtIn == null ? type.sqlName() : type(builtIn.withPrecision(type.precision()));
    }
    Extension owner = Extension.of(type);
    // The parser does not look up the built-in types of a stored text.
    return owner == null && type.user() == null && !stores
        ? reachable(type.sqlName())
        : qualifier(owner) + type.sqlName();
  }

  /// The name of a built-in type, with `pg_catalog` if a user's type hides it.
  String reachable(String type) {
    return TypeSpelling.reachable(type, it -> CatalogTypes.isHidden(it, context.order()));
  }

  private static @Nullable Extension owner(String name, Supplier<List<SqlType>> arguments) {
    if (!Each.any(FunctionLibrary.functions(name), (Function it) -> Extension.of(it) != null)) {
      return null;
    }
    Function function = resolved(name, arguments);
    return function == null ? null : Extension.of(function);
  }

  private static @Nullable Function resolved(String name, Supplier<List<SqlType>> arguments) {
    try {
      ResolvedFunction resolved = FunctionLibrary.resolve(name, arguments.get());
      return resolved == null ? null : resolved.function();
    } catch (SqlException _) {
      // The binder has resolved it in a way of its own, so it is none of the library's entries.
      return null;
    }
  }

  /// Returns the schema prefix of a built-in function, or an empty string.
  String functionQualifier(String name, Supplier<List<SqlType>> arguments) {
    if (!stores && hasRival(name, arguments)) {
      return SystemSchemas.PG_CATALOG + ".";
    }
    return stores && Extension.alwaysKnownFunctions().contains(name)
        ? ""
        : qualifier(owner(name, arguments));
  }

  /// Whether a user's routine would take the call if the text were read again without a schema.
  private boolean hasRival(String name, Supplier<List<SqlType>> arguments) {
    List<RoutineDescriptor> namesakes =
        CatalogRoutines.visible(List.of(name), context.catalog(), context.databaseId(), searchPath);
    Function builtIn = namesakes.isEmpty() ? null : resolved(name, arguments);
    if (builtIn == null || Extension.of(builtIn) != null) {
      return false;
    }
    List<SqlType> given = arguments.get();
    List<SqlType> declared = builtIn.arguments().stream().limit(given.size()).toList();
    // The search path decides between equal signatures, and otherwise an exact match wins.
    return Each.any(
        namesakes,
        it ->
            CatalogRoutines.areSame(it.inputTypes(), declared)
                ? context.order().hides(it.schemaId(), null)
                : CatalogRoutines.areSame(it.inputTypes(), given));
  }

  String operator(String symbol, Supplier<List<SqlType>> operands) {
    Extension owner = owner(symbol, operands);
    if (owner != null && stores) {
      return symbol + " " + mark(owner);
    }
    return qualifier(owner).isEmpty() ? symbol : "OPERATOR(" + qualifier(owner) + symbol + ")";
  }

  /// The text of a `regconfig` or a `regdictionary`: a user's object is stored by its oid.
  String searchObject(SearchObject.Kind kind, String text) {
    Long oid =
        text.matches("[0-9]{1,10}")
            ? Long.valueOf(text)
            : extensions.oid(kind, Quoting.parseIdentifier(text), searchPath);
    if (oid == null) {
      // A restore may have left a definition without its extension.
      if (Configurations.oid(kind.reference(), text) != null) {
        return text;
      }
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, kind.noun() + " \"" + text + "\" does not exist");
    }
    Rights author = context.author();
    if (stores && author != null && !text.equals(oid.toString())) {
      context.order().requireUsage(Quoting.parseIdentifier(text), author);
    }
    if (stores && oid == Configurations.UNACCENT.oid()) {
      return Configurations.UNACCENT.name();
    }
    String name =
        stores && (extensions.installations().find(oid) != null || Configurations.isNewer(oid))
            ? null
            : extensions.name(kind, oid, searchPath);
    return name == null ? oid.toString() : name;
  }
}
