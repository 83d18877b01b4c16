/// Generates the queries that ORMs write, and compares their answers and the rows that they read.
@NullMarked
package io.massifdb.sqllogictest.fuzz.orm;

import org.jspecify.annotations.NullMarked;
