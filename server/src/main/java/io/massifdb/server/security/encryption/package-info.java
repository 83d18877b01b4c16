/// The store key of a node: where it comes from, how it opens a data directory, and how it is
/// rotated. Read [StoreEncryption] first; docs/operations/encryption.md is the operator's view.
@NullMarked
package io.massifdb.server.security.encryption;

import org.jspecify.annotations.NullMarked;
