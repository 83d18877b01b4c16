/// Translates Calcite's algebra and expressions into plan nodes. Start at [RelTranslator].
@NullMarked
package io.massifdb.planner.translate;

import org.jspecify.annotations.NullMarked;
