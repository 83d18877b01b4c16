/// Plans statements, and shares the plans among the sessions of a node.
@NullMarked
package io.massifdb.sqlengine.state.plancache;

import org.jspecify.annotations.NullMarked;
