/// The binder's extensions of Calcite's algebra: PostgreSQL's types as [ScalarType]s, the operators
/// that Calcite lacks, and a few leaves.
///
/// Comparisons, `+ - * /`, AND, OR, NOT, IS …, CASE, COALESCE, CAST and ARRAY have Calcite's kinds,
/// so that rules know them; every other function is a [ResolvedOperator]. Operands already have the
/// types that their call takes. A CAST of a string literal stands for the type's input conversion.
/// Sub-queries are `RexSubQuery`s, and nothing is folded or simplified.
@NullMarked
package io.massifdb.sqlfrontend.algebra;

import org.jspecify.annotations.NullMarked;
