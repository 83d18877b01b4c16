/// `massif import`, a client of two servers that moves a database from a running PostgreSQL.
///
/// [io.massifdb.importer.Import] is the command, and `Steps` has the order of the work. First
/// `SourceChecks`, a `Trial` and `RoutineBodies` fill the `Report`, for the `Scope` that the user
/// has chosen; ADR 0125 says how they treat newer sources.
///
/// Then one transaction at the target creates the `Globals`, the `SchemaDump` and the
/// `ImportState`, from which every later run resumes. A subscription (`Replication`) carries the
/// rows. `Comparison` compares their `Checksum`s under load. `CutOver` closes the source's `Gate`
/// and brings over what a subscription does not carry (`Unreplicated`). ADR 0112 gives the reasons.
@NullMarked
package io.massifdb.importer;

import org.jspecify.annotations.NullMarked;
