/// A MassifDB cluster inside the application. A `jdbc:massif:embedded:` URL is enough to use one;
/// [io.massifdb.embedded.EmbeddedDatabase] also resets it and gives its nodes faults.
@NullMarked
package io.massifdb.embedded;

import org.jspecify.annotations.NullMarked;
