/**
 * The seam to the places where backups lie. Read {@link io.massifdb.kvapi.archive.Destination}
 * first. Its production twins are a directory and S3; {@code testkit} has the simulated one.
 */
@NullMarked
package io.massifdb.kvapi.archive;

import org.jspecify.annotations.NullMarked;
