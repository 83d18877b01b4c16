package io.massifdb.sqlengine.transaction;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.ExportedSnapshot;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result of `pg_export_snapshot()`: database, gateway, exporter and timestamp, in hexadecimal
/// and separated by hyphens. It contains all that an importer needs, so nothing is stored.
public record SnapshotIdentifier(long databaseId, ExportedSnapshot snapshot) {
  private static final Pattern FORM =
      Pattern.compile("([0-9A-F]{1,16})-([0-9A-F]{1,8})-([0-9A-F]{1,16})-([0-9A-F]{1,16})");

  public String text() {
    return String.format(
        Locale.ROOT,
        "%08X-%08X-%016X-%016X",
        databaseId,
        snapshot.gateway().value(),
        snapshot.exporter().begin().value(),
        snapshot.timestamp().value());
  }

  static Optional<SnapshotIdentifier> parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new SnapshotIdentifier(
              Long.parseLong(parts.group(1), 16),
              new ExportedSnapshot(
                  new NodeId(Integer.parseInt(parts.group(2), 16)),
                  new TransactionId(new Timestamp(Long.parseLong(parts.group(3), 16))),
                  new Timestamp(Long.parseLong(parts.group(4), 16)))));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
