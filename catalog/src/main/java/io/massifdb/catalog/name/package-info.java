/// Resolves the names of relations, types, routines and collations along a [SearchOrder].
@NullMarked
package io.massifdb.catalog.name;

import org.jspecify.annotations.NullMarked;
