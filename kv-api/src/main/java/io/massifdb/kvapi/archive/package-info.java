/// The seam to backup storage. Read [Destination] first. It is implemented for a directory and for
/// S3, and `testkit` has the simulated implementation.
@NullMarked
package io.massifdb.kvapi.archive;

import org.jspecify.annotations.NullMarked;
