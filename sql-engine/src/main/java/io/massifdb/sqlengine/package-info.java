/**
 * The SQL session: it drives a statement from text to rows, and retries it.
 *
 * <p>{@code session.Session} implements the protocol's session port, on one thread at a time. For
 * each statement it opens or continues the {@code transaction}, takes a plan from the {@code
 * plancache}, passes {@code authorization}, runs the plan ({@code execution}), and then the actions
 * of foreign keys ({@code constraint}). DDL goes through {@code schemachange}. {@code
 * session.CommandRunner} hands every other statement to the package of its subject. After a
 * conflict the session runs the statement again, unless the client has seen a part of the
 * transaction.
 *
 * <p>{@code session.SqlServices} holds what the sessions of a node share. The tests of this module
 * need a cluster, so most of them are in {@code server}.
 */
@NullMarked
package io.massifdb.sqlengine;

import org.jspecify.annotations.NullMarked;
