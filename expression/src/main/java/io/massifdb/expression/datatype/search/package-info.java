/// The types tsvector and tsquery, with their functions and indexes. Start at [SearchFunctions].
@NullMarked
package io.massifdb.expression.datatype.search;

import org.jspecify.annotations.NullMarked;
