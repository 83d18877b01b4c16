/// Vector search: `./massif workload vectors` builds an index of embeddings in MassifDB and in
/// PostgreSQL with pgvector, and compares their speed at equal recall.
@NullMarked
package io.massifdb.benchmarks.vectors;

import org.jspecify.annotations.NullMarked;
