/// Committed versions in the families DATA and HISTORY: their format, and the cursors and scans
/// over them. Nothing here knows about intents. Read [VersionKey] first.
@NullMarked
package io.massifdb.rangestore.versions;

import org.jspecify.annotations.NullMarked;
