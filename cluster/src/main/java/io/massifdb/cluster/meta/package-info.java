/// State and work that the nodes share through the system range: entries, and tasks that its
/// leaseholder runs.
@NullMarked
package io.massifdb.cluster.meta;

import org.jspecify.annotations.NullMarked;
