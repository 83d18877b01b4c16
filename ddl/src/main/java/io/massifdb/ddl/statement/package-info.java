/// The statements that concern several kinds of objects, and the dispatch to the packages of those
/// kinds.
@NullMarked
package io.massifdb.ddl.statement;

import org.jspecify.annotations.NullMarked;
