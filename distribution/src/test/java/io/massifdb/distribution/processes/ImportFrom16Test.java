package io.massifdb.distribution.processes;

import org.junit.jupiter.api.Tag;

/// `massif import` beside PostgreSQL 16.
@Tag("long")
@Tag("streams")
class ImportFrom16Test extends ImportFromNewerVersion {
  ImportFrom16Test() {
    super(16);
  }
}
