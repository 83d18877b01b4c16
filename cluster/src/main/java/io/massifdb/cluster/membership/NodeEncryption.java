package io.massifdb.cluster.membership;

/// What an encrypted node tells the operator about its data directory.
///
/// @param storeKey the id of the only store key that the directory needs
/// @param plainBytes the size of the files from before its conversion that it has yet to encrypt
public record NodeEncryption(String storeKey, long plainBytes) {}
