package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.txnlayer.routing.SendOutcome;

/// Reads the first page of spans that lie in one range. It may run on any thread.
public interface ScanPart {
  SendOutcome read(KeySpans part);
}
