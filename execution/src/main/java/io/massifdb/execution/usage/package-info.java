/// What running plans report for the statistics views: scans, and rows read and written.
@NullMarked
package io.massifdb.execution.usage;

import org.jspecify.annotations.NullMarked;
