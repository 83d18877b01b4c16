package io.massifdb.expression.call;

import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port to the catalogue for functions and types that need it; the session implements it.
public interface CatalogFunctionPort {
  /// The identifier behind the text of a `reg*` value: a name, qualified or not, quoted where
  /// needed.
  ///
  /// @return null when there is no such object
  @Nullable Long lookUp(TypeKind kind, String name);

  /// As [#lookUp], for a constant of a stored definition, whose reader needs no USAGE on the
  /// schema.
  default @Nullable Long lookUpStored(TypeKind kind, String name) {
    return lookUp(kind, name);
  }

  /// The text of a `reg*` value: qualified unless visible by the search path.
  ///
  /// @return null when there is no such object (the number is printed then)
  @Nullable String display(TypeKind kind, long oid);

  /// A function of the library's catalogue chapter (`pg_get_indexdef`, `pg_table_is_visible`,
  /// `obj_description`, ...), by name; [FunctionLibrary] has already checked the argument types.
  @Nullable Object call(String function, List<@Nullable Object> arguments);

  /// The type that a text names, with its modifiers and its domain; 42704 if there is none.
  SqlType type(String name);

  /// Whether a user's type comes before the built-in type of this name on the search path.
  boolean hidesType(String name);

  /// A text search configuration that a user defined.
  default @Nullable Configuration searchConfiguration(long oid) {
    return null;
  }

  /// A text search dictionary that a user defined.
  default @Nullable Dictionary searchDictionary(long oid) {
    return null;
  }

  /// As [#call], for a function that returns a set of rows.
  default List<RecordValue> rows(String function, List<@Nullable Object> arguments) {
    throw new AssertionError(function + " needs a catalogue");
  }
}
