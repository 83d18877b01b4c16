/// The files of a backup: compressed, checksummed and, on request, encrypted. [DataFileWriter] and
/// [DataFileReader] handle versions of keys, and [Documents] handles manifests. Both put their
/// bytes into an [Envelope] under a [Seal].
@NullMarked
package io.massifdb.backup.archive;

import org.jspecify.annotations.NullMarked;
