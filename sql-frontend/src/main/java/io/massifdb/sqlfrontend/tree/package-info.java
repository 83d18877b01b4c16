/** The parse tree: a {@link Statement} record per kind, and the nodes that Calcite lacks. */
@NullMarked
package io.massifdb.sqlfrontend.tree;

import org.jspecify.annotations.NullMarked;
