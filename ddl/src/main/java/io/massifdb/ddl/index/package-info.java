/** CREATE INDEX and REINDEX. */
@NullMarked
package io.massifdb.ddl.index;

import org.jspecify.annotations.NullMarked;
