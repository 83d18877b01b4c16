package io.massifdb.distribution.processes;

import org.junit.jupiter.api.Tag;

/// `massif import` beside PostgreSQL 17.
@Tag("long")
@Tag("streams")
class ImportFrom17Test extends ImportFromNewerVersion {
  ImportFrom17Test() {
    super(17);
  }
}
