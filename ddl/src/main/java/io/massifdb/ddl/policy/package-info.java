/// Row-level security policies, and the options of views that hide rows.
@NullMarked
package io.massifdb.ddl.policy;

import org.jspecify.annotations.NullMarked;
