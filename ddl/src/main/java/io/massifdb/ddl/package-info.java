/**
 * CREATE, ALTER and DROP, and the catalog's life in the cluster.
 *
 * <p>This package and those named after kinds of objects are pure. {@link DdlStatements} takes a
 * statement and a catalog snapshot, and returns a {@link SchemaChange}: the next snapshot, and what
 * must follow in the data. The session keeps that snapshot until it commits, and does the work.
 *
 * <p>{@code store} validates a transaction's changes against concurrent ones, writes the
 * descriptors and announces them to all nodes. DDL must resolve by name, in the snapshot that it is
 * given, each object that it makes something depend on: those lookups are what is validated. {@code
 * lease} tracks which transactions use which version, and {@code lock} keeps DDL and the users of
 * its objects apart. {@code job} holds what goes on after the statement, such as index builds and
 * the removal of dropped data.
 */
@NullMarked
package io.massifdb.ddl;

import org.jspecify.annotations.NullMarked;
