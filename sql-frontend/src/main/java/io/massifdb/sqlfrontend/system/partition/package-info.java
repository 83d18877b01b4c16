/// What the catalogs and their functions say of partitioned tables.
@NullMarked
package io.massifdb.sqlfrontend.system.partition;

import org.jspecify.annotations.NullMarked;
