/**
 * SQL values and the code that computes with them. Semantics, SQLSTATEs and messages are
 * PostgreSQL's. The module depends on the JDK and kv-api alone, so a range can run it beside the
 * data.
 *
 * <p>The planner builds an {@link Expression}, an immutable tree over the columns of a batch.
 * {@code Evaluator} compiles it once, and any thread then runs it on batches of vectors. Bad values
 * raise {@link SqlException}; {@link Limits} bounds sizes and nesting.
 *
 * <p>To add a function, register it in the {@code function} package of its topic and record
 * PostgreSQL's answers for it. A change in {@code codec} changes stored data or messages, and needs
 * a format version (docs/formats).
 */
@NullMarked
package io.massifdb.expression;

import org.jspecify.annotations.NullMarked;
