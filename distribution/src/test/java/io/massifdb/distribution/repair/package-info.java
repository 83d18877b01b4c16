/// Real nodes whose files are damaged, whose disks fill up, and whose majority is lost.
@NullMarked
package io.massifdb.distribution.repair;

import org.jspecify.annotations.NullMarked;
