/// The SQL session: it drives a statement from text to rows, and retries it. A layer imports only
/// the layers above it in this list.
///
/// - `state`: the parts that know no transaction, such as settings, caches and authorization.
/// - `transaction`: the session's transaction, and what is bound to it.
/// - `execution`: runs plans in that transaction, with their triggers, constraints and routines.
/// - `statement`: one package for each family of statements.
/// - `session`: the protocol, the dispatch of statements, and the wiring of all parts.
///
/// Tests that need a cluster are in the module `sql-tests`.
@NullMarked
package io.massifdb.sqlengine;

import org.jspecify.annotations.NullMarked;
