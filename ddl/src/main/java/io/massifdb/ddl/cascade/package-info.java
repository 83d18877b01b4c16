/// Removes a relation, type or column together with all that depends on it. These removals call
/// each other, so they share a package above those of the objects.
@NullMarked
package io.massifdb.ddl.cascade;

import org.jspecify.annotations.NullMarked;
