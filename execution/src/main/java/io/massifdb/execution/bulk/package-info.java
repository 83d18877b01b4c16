/// Bulk loads and index builds: entries are sorted and ingested instead of written one by one.
@NullMarked
package io.massifdb.execution.bulk;

import org.jspecify.annotations.NullMarked;
