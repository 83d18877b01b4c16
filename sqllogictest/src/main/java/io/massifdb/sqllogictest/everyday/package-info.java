/// The queries that applications send all day, and the rows that a server reads to answer them.
///
/// [io.massifdb.sqllogictest.everyday.EverydaySuite] has a database and named queries on it. A test
/// guards their rows read, `massif workload everyday` times them, and `massif fuzz --query-file`
/// takes any file of the same form.
@NullMarked
package io.massifdb.sqllogictest.everyday;

import org.jspecify.annotations.NullMarked;
