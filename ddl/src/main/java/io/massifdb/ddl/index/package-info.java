/// CREATE INDEX and REINDEX: the descriptors and ids of new indexes.
@NullMarked
package io.massifdb.ddl.index;

import org.jspecify.annotations.NullMarked;
