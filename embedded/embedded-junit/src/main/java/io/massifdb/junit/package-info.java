/// JUnit tests on an embedded cluster: see [io.massifdb.junit.MassifTest].
@NullMarked
package io.massifdb.junit;

import org.jspecify.annotations.NullMarked;
