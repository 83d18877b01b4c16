/// Text search: the values `TsVector` and `TsQuery`, the parser of documents, dictionaries and
/// configurations, matching, ranking and headlines. Read `SearchFunctions` first.
@NullMarked
package io.massifdb.expression.search;

import org.jspecify.annotations.NullMarked;
