/**
 * Turns Calcite's algebra into an immutable physical plan. {@link Planner} is the entry. It is
 * pure: the same statement, catalog, statistics and settings give the same plan.
 *
 * <ol>
 *   <li>{@code rule} and {@code decorrelate} rewrite the algebra, so that sub-queries become joins.
 *   <li>{@code translate} walks it once and builds plan nodes. It asks {@code join} for the order
 *       and algorithm of joins, and {@code access} for the index of each read; both use {@code
 *       cost}.
 *   <li>{@code dml} adds the writes, and {@code distribute} moves work to the nodes of the ranges.
 * </ol>
 *
 * <p>A {@link Technique} can be switched off by a setting, which changes plans and never results.
 * The scripts in src/test/resources record the plans; review their difference with each change.
 */
@NullMarked
package io.massifdb.planner;

import org.jspecify.annotations.NullMarked;
