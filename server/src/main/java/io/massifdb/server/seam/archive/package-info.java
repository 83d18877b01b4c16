/**
 * The production twins of {@link io.massifdb.kvapi.archive.Destination}: a directory and
 * S3-compatible storage. {@link io.massifdb.server.seam.archive.NodeDestinations} opens them.
 */
@NullMarked
package io.massifdb.server.seam.archive;

import org.jspecify.annotations.NullMarked;
