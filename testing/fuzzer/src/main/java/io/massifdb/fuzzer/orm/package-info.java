/// Generates the queries that ORMs write, and compares their answers and the rows that they read.
@NullMarked
package io.massifdb.fuzzer.orm;

import org.jspecify.annotations.NullMarked;
