/// The extension `hstore`: sets of keys with values, and indexes of them.
@NullMarked
package io.massifdb.expression.datatype.hstore;

import org.jspecify.annotations.NullMarked;
