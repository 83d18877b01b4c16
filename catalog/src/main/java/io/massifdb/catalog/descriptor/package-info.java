/** One immutable record per kind of object, and their bytes. Start at {@link TableDescriptor}. */
@NullMarked
package io.massifdb.catalog.descriptor;

import org.jspecify.annotations.NullMarked;
