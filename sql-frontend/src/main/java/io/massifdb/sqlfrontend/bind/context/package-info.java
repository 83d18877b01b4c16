/// The environment in which a statement is bound: catalog, search path, system tables, and the
/// variables and bodies of routines.
@NullMarked
package io.massifdb.sqlfrontend.bind.context;

import org.jspecify.annotations.NullMarked;
