/// Measures the machine or container that a node runs in, from the files of Linux.
@NullMarked
package io.massifdb.server.seam.machine;

import org.jspecify.annotations.NullMarked;
