/**
 * The catalog as a value. A {@link CatalogSnapshot} holds the immutable descriptors of all
 * databases, schemas, relations, types and roles at one version. A statement is bound, planned and
 * authorized against one snapshot, and DDL computes the next snapshot from it.
 *
 * <p>This module does no I/O; {@code ddl} stores the descriptors and leases their versions. The
 * bytes of a descriptor are stored data, so a change of their codec must keep old ones readable
 * (docs/formats).
 */
@NullMarked
package io.massifdb.catalog;

import org.jspecify.annotations.NullMarked;
