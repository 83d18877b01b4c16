/// CONFIGURE ZONE: reads the values, stores them in a descriptor, and refuses what the nodes cannot
/// satisfy.
@NullMarked
package io.massifdb.ddl.zone;

import org.jspecify.annotations.NullMarked;
