/** INSERT, UPDATE, DELETE and MERGE: rows, index entries, constraints and conflicts. */
@NullMarked
package io.massifdb.execution.write;

import org.jspecify.annotations.NullMarked;
