package io.massifdb.expression.datatype;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.TypeKind;
import java.util.ServiceLoader;

/// Finds the implementation of a type or a function. Those implementations are built on the codecs
/// and casts, which in turn need them: an array holds values of any type, and the check of a domain
/// calls any function. So the list of them stands at the top of the module, in the package
/// `registry`, and is loaded as a service.
public interface BuiltIns {
  BuiltIns ALL =
      ServiceLoader.load(BuiltIns.class, BuiltIns.class.getClassLoader()).findFirst().orElseThrow();

  /// Makes a new instance; [DataTypes#of] keeps it.
  DataType newDataType(TypeKind kind);

  /// The function with this [Function#signature]; 42883 when there is none.
  Function function(String signature);
}
