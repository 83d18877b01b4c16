package io.massifdb.execution.bulk;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.kvapi.Timestamp;
import java.util.List;

/// The transaction that has created indexes, which are still empty and which nobody else can see.
public interface PrivateSpans {
  /// To be called before anything is ingested: makes sure that the entries are removed if the
  /// transaction does not commit.
  ///
  /// @return the transaction's begin timestamp
  Timestamp beginIngestion(List<IndexLayout> indexes);

  /// To be called when everything is ingested.
  void endIngestion();
}
