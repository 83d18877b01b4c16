/** The views of zone configurations, and of the ranges that violate them. */
@NullMarked
package io.massifdb.sqlfrontend.system.placement;

import org.jspecify.annotations.NullMarked;
