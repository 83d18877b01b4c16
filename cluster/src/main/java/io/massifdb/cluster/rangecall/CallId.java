package io.massifdb.cluster.rangecall;

/**
 * Names one try of a batch among those of one sender.
 *
 * @param batch the same for all tries
 * @param attempt counts the tries
 */
record CallId(long batch, int attempt) {}
