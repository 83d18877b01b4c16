/// Generates DML and compares the rows that it leaves on two servers.
@NullMarked
package io.massifdb.fuzzer.dml;

import org.jspecify.annotations.NullMarked;
