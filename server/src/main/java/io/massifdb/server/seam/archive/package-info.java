/// The production twins of [io.massifdb.kvapi.archive.Destination]: a directory and S3-compatible
/// storage. [io.massifdb.server.seam.archive.NodeDestinations] opens them.
@NullMarked
package io.massifdb.server.seam.archive;

import org.jspecify.annotations.NullMarked;
