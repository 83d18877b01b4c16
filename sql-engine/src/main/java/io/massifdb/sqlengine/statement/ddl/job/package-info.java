/// The steps of schema changes that go on after their commit, such as index builds.
@NullMarked
package io.massifdb.sqlengine.statement.ddl.job;

import org.jspecify.annotations.NullMarked;
