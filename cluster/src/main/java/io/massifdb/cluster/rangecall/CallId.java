package io.massifdb.cluster.rangecall;

/// Identifies one attempt of a batch, per sender.
///
/// @param batch the same for all attempts
record CallId(long batch, int attempt) {}
