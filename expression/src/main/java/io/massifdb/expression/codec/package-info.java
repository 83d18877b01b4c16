/// Binary forms: keys ([KeyCodec]) and rows ([RowCodec]) in the store, batches and expressions
/// between nodes, and PostgreSQL's wire format ([BinaryFormat]).
@NullMarked
package io.massifdb.expression.codec;

import org.jspecify.annotations.NullMarked;
