/// Parsers and readers of JSON documents, and SQL/JSON paths over them.
@NullMarked
package io.massifdb.expression.json;

import org.jspecify.annotations.NullMarked;
