/** The catalog in the key space. {@link CatalogStore} describes the protocol. */
@NullMarked
package io.massifdb.ddl.store;

import org.jspecify.annotations.NullMarked;
