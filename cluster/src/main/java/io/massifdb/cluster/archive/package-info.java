/**
 * The files of a backup: compressed, checksummed and, on request, encrypted. {@link
 * io.massifdb.cluster.archive.DataFileWriter} and {@link
 * io.massifdb.cluster.archive.DataFileReader} handle versions of keys, {@link
 * io.massifdb.cluster.archive.Documents} handles manifests. Both put their bytes into an {@link
 * io.massifdb.cluster.archive.Envelope} under a {@link io.massifdb.cluster.archive.Seal}.
 */
@NullMarked
package io.massifdb.cluster.archive;

import org.jspecify.annotations.NullMarked;
