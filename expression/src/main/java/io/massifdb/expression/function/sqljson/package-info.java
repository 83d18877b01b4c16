/// What the SQL/JSON syntax computes: `IS JSON`, the constructors, the query functions and
/// `JSON_TABLE`. The binder turns each construct into a call of a function of [SqlJsonFunctions],
/// with its clauses as constant arguments.
@NullMarked
package io.massifdb.expression.function.sqljson;

import org.jspecify.annotations.NullMarked;
