package io.massifdb.distribution.processes;

import org.junit.jupiter.api.Tag;

/// `massif import` beside PostgreSQL 14.
@Tag("slow")
class ImportFrom14Test extends ImportFromVersion {
  ImportFrom14Test() {
    super(14);
  }
}
