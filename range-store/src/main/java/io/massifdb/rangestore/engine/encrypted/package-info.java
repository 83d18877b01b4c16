/// Encryption of RocksDB's files. Read [EncryptedEnv] first. ADR 0115 gives the reasons, and
/// docs/internals/formats/encryption.md specifies the files.
///
/// RocksDB's Java interface has no encryption, so this package implements two of its C++ interfaces
/// in Java. That is sound only for the one binary that [RocksLibrary] accepts.
@NullMarked
package io.massifdb.rangestore.engine.encrypted;

import org.jspecify.annotations.NullMarked;
