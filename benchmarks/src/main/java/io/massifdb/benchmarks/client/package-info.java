/// What loads need of JDBC whatever the server: connections, retries, and inserts of many rows.
@NullMarked
package io.massifdb.benchmarks.client;

import org.jspecify.annotations.NullMarked;
