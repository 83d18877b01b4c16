/// The system tables and functions about publications and replication slots.
@NullMarked
package io.massifdb.systemcatalog.replication;

import org.jspecify.annotations.NullMarked;
