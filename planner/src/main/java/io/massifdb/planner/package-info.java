/// Turns Calcite's algebra into an immutable physical plan. [Planner] is the entry. It is pure: the
/// same statement, catalog, statistics and settings give the same plan. A `Technique` can be
/// switched off by a setting, which changes plans and never results.
///
/// ## Input
///
/// The binder's algebra, unsimplified: projections are not merged, no column is trimmed, no
/// constant is folded. Sub-queries are `RexSubQuery`s in projections, filters and the arguments of
/// table functions, and read the row of their node by its correlation variable. Two shapes carry
/// meaning: a projection directly below a sort is the select list of that ORDER BY, and the
/// projection at the top of an EXISTS is its select list.
///
/// ## Logical optimisation
///
/// `phase.Phases` runs `RelRule`s under Calcite's `HepPlanner`. A phase is skipped if no operand of
/// its rules matches, so a plain query never makes a `HepPlanner`.
///
/// | phase | does |
/// |---|---|
/// | evaluation order | computes volatile results and correlated sub-queries after ORDER BY and LIMIT, and the arguments of aggregates behind their FILTER |
/// | guards | moves sub-queries of ON to the left side of their join; drops the results of EXISTS; runs sub-queries that may fail or are volatile only where PostgreSQL does |
/// | semi joins | makes joins of IN, NOT IN and EXISTS in WHERE |
/// | sub-queries | makes joins or correlations of all others, by Calcite's `SubQueryRemoveRule` |
/// | outer rows | moves conditions on the outer rows below a correlation with a limit |
/// | decorrelation | makes joins of correlations, those with a limit if that is cheaper; the rest runs for each outer row |
/// | simplification | makes anti joins of outer joins, merges projections |
///
/// After the first phase, `locking` lifts row locks above joins and sub-queries.
///
/// `enable_decorrelation = off` skips *semi joins* and *decorrelation*. Rules ask for keys, row
/// counts and selectivities through `RelMetadataQuery`; the handlers are in `metadata`.
///
/// ## Physical planning
///
/// `translate` walks the result once. It pushes conditions, needed columns, orders and row goals
/// down (ADR 0107), and folds constants with the executor's own kernels. It asks `join` for the
/// order and algorithm of joins and `access` for the index of each read; both estimate physical
/// plans with `cost`. `dml` adds the writes, and `distribute` moves work to the nodes of the
/// ranges. These packages hand each other the parts of `piece`, and get their expressions from
/// `rex` and `scalar`. `effects` finds the nodes of the finished plan that must work row by row.
///
/// ## What every rewrite must keep
///
/// - A volatile call is not dropped, copied, or moved across a sort, a limit or a guard. Ask
///   `algebra.Volatility` about algebra and `plan.ExpressionTree` about translated expressions.
/// - A sub-query behind CASE, COALESCE, AND or OR raises no error for a row that does not reach it.
///   `algebra.Failures` says what may fail. `algebra.Gate` starts its input only if a condition
///   holds, and `algebra.Once` computes its rows once, on demand.
/// - Equal values may differ in form, as 1.0 and 1.00 do. Ask `algebra.EqualValues` before moving a
///   condition below anything that compares rows, or letting one value stand for its equals.
/// - Calcite's simplifier and constant reduction stay off: their casts and arithmetic are not
///   PostgreSQL's.
///
/// ## Adding a rule
///
/// Extend `rule.RewriteRule`, or narrow one of Calcite's in `rule.CalciteRules`, and list it in
/// `Phases`. Write `src/test/resources/plans/rules/NAME.txt` with a statement that it changes and
/// those that it must leave; `PlanScriptTest` records which rules fired and the plan, and fails for
/// a rule without a script. Results are checked against PostgreSQL by `RecordedCorpusTest` and by
/// `massif fuzz`.
@NullMarked
package io.massifdb.planner;

import org.jspecify.annotations.NullMarked;
