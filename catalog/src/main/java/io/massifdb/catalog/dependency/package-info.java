/** The parts of the catalog that a cached plan relies on. */
@NullMarked
package io.massifdb.catalog.dependency;

import org.jspecify.annotations.NullMarked;
