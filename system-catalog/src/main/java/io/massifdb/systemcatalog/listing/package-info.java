/// Reads the text files that list the system tables and PostgreSQL's built-in objects.
@NullMarked
package io.massifdb.systemcatalog.listing;

import org.jspecify.annotations.NullMarked;
