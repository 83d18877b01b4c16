/// The extension `pg_trgm`: the similarity of texts by their trigrams, and indexes of them.
@NullMarked
package io.massifdb.expression.function.trigram;

import org.jspecify.annotations.NullMarked;
