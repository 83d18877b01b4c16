/// Requests the next pages and ranges of a scan before its reader needs them.
@NullMarked
package io.massifdb.txnlayer.prefetch;

import org.jspecify.annotations.NullMarked;
