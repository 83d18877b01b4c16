/// CREATE and ALTER TABLE: columns, constraints and primary keys.
@NullMarked
package io.massifdb.ddl.table;

import org.jspecify.annotations.NullMarked;
