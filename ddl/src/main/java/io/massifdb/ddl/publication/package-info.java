/// CREATE, ALTER and DROP PUBLICATION ([io.massifdb.ddl.publication.Publications]), REPLICA
/// IDENTITY, and what other DDL does to both. Pure, like the rest of the module's statements.
@NullMarked
package io.massifdb.ddl.publication;

import org.jspecify.annotations.NullMarked;
