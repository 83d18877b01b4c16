/// JDBC helpers for loads on any server: connections, retries, and inserts of many rows.
@NullMarked
package io.massifdb.benchmarks.client;

import org.jspecify.annotations.NullMarked;
