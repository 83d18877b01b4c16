/// Bundles who runs a statement, in which database, and with which search path.
@NullMarked
package io.massifdb.sqlengine.transaction.context;

import org.jspecify.annotations.NullMarked;
