/// `massif compare`: checks a standby cluster against its primary, with the sessions and checksums
/// of the import.
///
/// [io.massifdb.importer.compare.Compare] is the command, and `StandbyCheck` has the order of its
/// work. At a `MatchingMoment` it compares the `Definitions`, the rows and the sequences, and
/// prints the `Findings`. ADR 0124 gives the reasons.
@NullMarked
package io.massifdb.importer.compare;

import org.jspecify.annotations.NullMarked;
