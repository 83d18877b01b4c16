/// The [Expression] tree, and questions about its structure.
@NullMarked
package io.massifdb.expression.tree;

import org.jspecify.annotations.NullMarked;
