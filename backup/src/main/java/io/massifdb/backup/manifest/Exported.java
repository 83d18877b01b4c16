package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.kvapi.KeySpan;
import java.util.List;

/** The files that hold everything that a backup needs of a span. A checkpoint of its job. */
public record Exported(KeySpan span, List<DataFile> files, List<ObjectSize> sizes) {}
