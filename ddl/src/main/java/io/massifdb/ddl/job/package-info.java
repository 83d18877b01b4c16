/** Schema changes that go on after their statement, and the removal of dropped data. */
@NullMarked
package io.massifdb.ddl.job;

import org.jspecify.annotations.NullMarked;
