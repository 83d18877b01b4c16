/// PostgreSQL's hash functions, and the partitions and shards that follow from them.
@NullMarked
package io.massifdb.expression.function.hash;

import org.jspecify.annotations.NullMarked;
