/// The bit strings `bit` and `bit varying`.
@NullMarked
package io.massifdb.expression.bit;

import org.jspecify.annotations.NullMarked;
