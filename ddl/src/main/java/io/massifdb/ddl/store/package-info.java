/// Stores the catalog in the key space and distributes its changes. [CatalogStore] describes the
/// protocol.
@NullMarked
package io.massifdb.ddl.store;

import org.jspecify.annotations.NullMarked;
