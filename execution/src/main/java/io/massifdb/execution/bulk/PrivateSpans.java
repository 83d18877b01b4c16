package io.massifdb.execution.bulk;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.kvapi.Timestamp;
import java.util.List;

/// Lets a transaction ingest into empty indexes that it has created and that no other transaction
/// can see.
public interface PrivateSpans {
  /// To be called before anything is ingested: makes sure that the entries are removed if the
  /// transaction does not commit.
  ///
  /// @return the transaction's begin timestamp
  Timestamp beginIngestion(List<IndexLayout> indexes);

  void endIngestion();
}
