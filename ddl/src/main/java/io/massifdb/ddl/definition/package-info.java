/// The stored definitions of views, defaults, checks and types, and which of them refer to an
/// object.
@NullMarked
package io.massifdb.ddl.definition;

import org.jspecify.annotations.NullMarked;
