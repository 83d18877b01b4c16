/// Generates schemas and queries, and checks them against PostgreSQL or against equivalent queries.
@NullMarked
package io.massifdb.fuzzer.query;

import org.jspecify.annotations.NullMarked;
