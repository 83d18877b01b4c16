/// One immutable record per kind of object. Start at [TableDescriptor].
@NullMarked
package io.massifdb.catalog.descriptor;

import org.jspecify.annotations.NullMarked;
