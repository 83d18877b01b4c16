/// Tests of XA: the driver's resource by itself, and recovery by a real transaction manager.
@NullMarked
package io.massifdb.distribution.xa;

import org.jspecify.annotations.NullMarked;
