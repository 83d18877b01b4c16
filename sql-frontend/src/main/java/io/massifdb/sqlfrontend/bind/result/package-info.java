/// The binder's result: the algebra of a statement, its columns, and the privileges it needs.
@NullMarked
package io.massifdb.sqlfrontend.bind.result;

import org.jspecify.annotations.NullMarked;
