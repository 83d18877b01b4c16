/// SQL types as data: a [SqlType] is a [TypeKind] with its modifiers, or a type that a user
/// defined.
@NullMarked
package io.massifdb.expression.type;

import org.jspecify.annotations.NullMarked;
