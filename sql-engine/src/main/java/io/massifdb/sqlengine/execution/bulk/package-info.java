/// Decides when an INSERT or COPY may ingest files instead of writing row by row, and does so.
@NullMarked
package io.massifdb.sqlengine.execution.bulk;

import org.jspecify.annotations.NullMarked;
