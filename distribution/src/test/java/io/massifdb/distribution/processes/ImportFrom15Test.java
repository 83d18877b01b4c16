package io.massifdb.distribution.processes;

import org.junit.jupiter.api.Tag;

/// `massif import` beside PostgreSQL 15.
@Tag("long")
@Tag("streams")
class ImportFrom15Test extends ImportFromVersion {
  ImportFrom15Test() {
    super(15);
  }
}
