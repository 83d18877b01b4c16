/// Tests of the system tables against rows and answers of a PostgreSQL 15.
@NullMarked
package io.massifdb.systemcatalog;

import org.jspecify.annotations.NullMarked;
