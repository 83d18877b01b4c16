package io.massifdb.catalog.descriptor;

/// The last RESTART of a sequence. Positions are stored outside of transactions, so the descriptor
/// carries the new one through the commit.
///
/// @param sets how often the stored position had been set before. While it has this count, the
///   restart has not reached it, and `position` holds in its place
/// @param position where the restarting transaction left the sequence
public record SequenceRestart(int sets, SequencePosition position) {}
