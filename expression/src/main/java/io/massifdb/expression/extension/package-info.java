/// The extensions that are built in, and which types and functions belong to each.
@NullMarked
package io.massifdb.expression.extension;

import org.jspecify.annotations.NullMarked;
