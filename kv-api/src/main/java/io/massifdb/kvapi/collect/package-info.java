/// The immutable sorted map that the catalog and the engine on the heap share.
@NullMarked
package io.massifdb.kvapi.collect;

import org.jspecify.annotations.NullMarked;
