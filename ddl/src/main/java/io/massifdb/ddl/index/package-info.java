/** CREATE INDEX and REINDEX. */
 * CREATE INDEX and REINDEX: the descriptors and ids of new indexes.
package io.massifdb.ddl.index;

import org.jspecify.annotations.NullMarked;
