/// Decides what a role may do and see: the rule of each kind of statement, the privileges that a
/// plan needs, and the values that an error may show.
@NullMarked
package io.massifdb.sqlengine.state.authorization;

import org.jspecify.annotations.NullMarked;
