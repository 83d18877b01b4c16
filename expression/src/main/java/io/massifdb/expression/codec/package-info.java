/**
 * Binary forms: keys ({@link KeyCodec}) and rows ({@link RowCodec}) in the store, batches and
 * expressions between nodes, and PostgreSQL's wire format ({@link BinaryFormat}).
 */
@NullMarked
package io.massifdb.expression.codec;

import org.jspecify.annotations.NullMarked;
