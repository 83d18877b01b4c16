/** Plans statements, and shares the plans among the sessions of a node. */
@NullMarked
package io.massifdb.sqlengine.plancache;

import org.jspecify.annotations.NullMarked;
