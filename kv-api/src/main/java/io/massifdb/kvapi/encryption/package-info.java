/// The keys and the file format of encryption at rest. Read [KeyRing] first;
/// docs/internals/formats/encryption.md specifies the bytes.
///
/// The operator's store key wraps a directory's data keys, a data key wraps the random key of each
/// file, and that [FileKey] encrypts the file.
@NullMarked
package io.massifdb.kvapi.encryption;

import org.jspecify.annotations.NullMarked;
