/// The settings that switch the planner's techniques on and off.
@NullMarked
package io.massifdb.planner.settings;

import org.jspecify.annotations.NullMarked;
