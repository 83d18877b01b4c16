/// Collations, by ICU. A [io.massifdb.expression.collation.Collation] is a part of a string type,
/// so that keys, sorts and hash tables follow it as they follow any type.
@NullMarked
package io.massifdb.expression.collation;

import org.jspecify.annotations.NullMarked;
