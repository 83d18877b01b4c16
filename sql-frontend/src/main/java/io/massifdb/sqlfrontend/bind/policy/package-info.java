/// Binds the row-level security policies that hold for whoever reads or writes a table.
@NullMarked
package io.massifdb.sqlfrontend.bind.policy;

import org.jspecify.annotations.NullMarked;
