/// The usage that running plans report to the statistics views: scans, and rows read and written.
@NullMarked
package io.massifdb.execution.usage;

import org.jspecify.annotations.NullMarked;
