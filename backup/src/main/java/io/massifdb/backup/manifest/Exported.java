package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.kvapi.KeySpan;
import java.util.List;

/// A checkpoint of a backup job: the files that complete the export of a span.
public record Exported(KeySpan span, List<DataFile> files, List<ObjectSize> sizes) {}
