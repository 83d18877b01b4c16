/// The bit strings `bit` and `bit varying`.
@NullMarked
package io.massifdb.expression.datatype.bit;

import org.jspecify.annotations.NullMarked;
