package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupSpec;
import io.massifdb.backup.manifest.ExportPart;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Iterates over the versions that a backup exports for one part: keys ascending, and the versions
/// of a key newest first.
final class PartVersions {
  private static final Duration PAGE_BUDGET = Duration.ofSeconds(30);

  private final Pages changes;
  private final Pages base;

  PartVersions(ChangeReader reader, ExportPart part, BackupSpec spec) {
    this.changes =
        new Pages(reader, part.from().isBefore(spec.end()) ? changesOf(part, spec) : null);
    this.base = new Pages(reader, part.whole() ? ChangeQuery.live(part.span(), part.from()) : null);
  }

  private static ChangeQuery changesOf(ExportPart part, BackupSpec spec) {
    return spec.revisions()
        ? ChangeQuery.all(part.span(), part.from(), spec.end())
        : ChangeQuery.newest(part.span(), part.from(), spec.end());
  }

  /// Null at the end.
  @Nullable Change next() {
    Change newer = changes.peek();
    Change older = base.peek();
    if (newer != null && (older == null || newer.key().compareTo(older.key()) <= 0)) {
      changes.position++;
      return newer;
    }
    base.position++;
    return older;
  }

  private static final class Pages {
    private final ChangeReader reader;
    private @Nullable ChangeQuery query;
    private @Nullable ChangePosition resume;
    private List<Change> page = List.of();
    private int position;

    Pages(ChangeReader reader, @Nullable ChangeQuery query) {
      this.reader = reader;
      this.query = query;
    }

    @Nullable Change peek() {
      while (position >= page.size() && query != null) {
        ChangePage next = reader.page(query, resume, PAGE_BUDGET);
        page = next.changes();
        position = 0;
        resume = next.resume();
        if (resume == null) {
          query = null;
        }
      }
      return position < page.size() ? page.get(position) : null;
    }
  }
}
