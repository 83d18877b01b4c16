/// What the catalogs and their functions say of partitioned tables.
@NullMarked
package io.massifdb.systemcatalog.partition;

import org.jspecify.annotations.NullMarked;
