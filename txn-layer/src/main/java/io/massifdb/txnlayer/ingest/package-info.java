/// Sends sorted entries to their ranges as committed versions, without intents (ADR 0043).
@NullMarked
package io.massifdb.txnlayer.ingest;

import org.jspecify.annotations.NullMarked;
