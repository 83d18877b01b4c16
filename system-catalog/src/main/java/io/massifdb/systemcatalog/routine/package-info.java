/// The system tables and functions that describe users' routines.
@NullMarked
package io.massifdb.systemcatalog.routine;

import org.jspecify.annotations.NullMarked;
