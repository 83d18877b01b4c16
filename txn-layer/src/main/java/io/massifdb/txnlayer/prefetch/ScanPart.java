package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.txnlayer.routing.SendOutcome;

/** Reads the beginning of a part of a scan that lies in one range. Runs on any thread. */
public interface ScanPart {
  SendOutcome read(KeySpans part);
}
