/// A node's mirrors of the tables that have `local_reads`: which there may be, and their loading.
@NullMarked
package io.massifdb.sqlengine.state.localreads;

import org.jspecify.annotations.NullMarked;
