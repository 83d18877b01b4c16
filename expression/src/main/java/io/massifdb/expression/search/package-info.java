/// Text search without a session: documents, dictionaries, configurations, matching and ranking.
@NullMarked
package io.massifdb.expression.search;

import org.jspecify.annotations.NullMarked;
