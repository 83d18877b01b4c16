/// SQL values and the code that computes with them. Semantics, SQLSTATEs and messages are
/// PostgreSQL's. The module needs no other module than kv-api, so a range can run it beside the
/// data.
///
/// The planner builds an `Expression`, an immutable tree over the columns of a batch. `Evaluator`
/// compiles it once, and any thread then runs it on batches of vectors. Bad values raise
/// [SqlException]; [Limits] bounds sizes and nesting.
///
/// A package imports only from its own row and those before it, and never in a cycle:
///
/// | packages | hold |
/// |---|---|
/// | `text`, `bytes`, `collation`, `type`, `value`, `vector` | types and values as data |
/// | `datetime`, `search`, `call`, `regex`, `json`, `tree` | parsers, `Function` and `Expression` |
/// | `datatype`, `codec`, `hashtable`, `eval` | casts, stored forms and evaluation, for any type |
/// | `function.*`, `datatype.*`, `aggregate`, `inverted` | each function and each type |
/// | `registry`, `program` | the lists of them all, and what a range runs |
///
/// CONTRIBUTING.md shows how to add a function or a type. A change in `codec` changes stored data
/// or messages, and needs a format version (docs/internals/formats).
@NullMarked
package io.massifdb.expression;

import org.jspecify.annotations.NullMarked;
