/// Intents in the family INTENT, stored singly or in runs: their format, the index of where they
/// lie, and the cursors over them. Read [IntentReader] first.
@NullMarked
package io.massifdb.rangestore.intents;

import org.jspecify.annotations.NullMarked;
