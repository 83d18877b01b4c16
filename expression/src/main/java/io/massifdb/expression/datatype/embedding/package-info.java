/// The extension `vector`: pgvector's types `vector` and `halfvec`, and their functions. The code
/// calls such a value an embedding, because a vector is a column of a batch here.
@NullMarked
package io.massifdb.expression.datatype.embedding;

import org.jspecify.annotations.NullMarked;
