/**
 * What the planner knows of the data: kept by {@link StatisticsStore}, collected in the background.
 */
@NullMarked
package io.massifdb.sqlengine.statistics;

import org.jspecify.annotations.NullMarked;
