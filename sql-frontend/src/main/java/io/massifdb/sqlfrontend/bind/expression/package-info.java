/// Binds expressions: resolves names in their scope, chooses functions and operators by
/// PostgreSQL's rules, and converts operands to the types that they take. [ExpressionBinder] is the
/// entry and hands each kind of expression to the class of that name.
@NullMarked
package io.massifdb.sqlfrontend.bind.expression;

import org.jspecify.annotations.NullMarked;
