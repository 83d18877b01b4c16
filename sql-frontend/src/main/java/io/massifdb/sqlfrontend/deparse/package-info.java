/// From a bound tree back to SQL text. [Deparser] is the entry: it binds a definition and prints it
/// in one of three styles.
///
/// The *stored* style is what descriptors hold. It is SQL that the parser reads, with relations,
/// columns and types as id references, stars and NATURAL written out, and each constant in a text
/// that no setting affects. Binding it again gives the same meaning whatever was added or renamed
/// since.
///
/// The *plain* and the *pretty* style are PostgreSQL's, as its `ruleutils.c` prints them, with the
/// present names. They also show the implicit conversions that PostgreSQL shows, and expand BETWEEN
/// and IN as its parser does.
@NullMarked
package io.massifdb.sqlfrontend.deparse;

import org.jspecify.annotations.NullMarked;
