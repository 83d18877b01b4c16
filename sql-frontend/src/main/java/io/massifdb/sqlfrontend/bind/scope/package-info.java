/// The binder's state: scopes and what they have in sight, column identities, typed values, and
/// rows under construction. Everything here belongs to one pass over one statement, and to one
/// thread.
@NullMarked
package io.massifdb.sqlfrontend.bind.scope;

import org.jspecify.annotations.NullMarked;
