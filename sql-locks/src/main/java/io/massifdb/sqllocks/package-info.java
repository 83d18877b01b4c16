/// What keeps SQL transactions apart above the level of rows. Nothing here knows a statement.
///
/// `lease` tracks which transactions use which version of the catalog. `prepared` lists the
/// prepared transactions with their locks. `lock` builds on both, and locks tables, other objects
/// and advisory numbers.
@NullMarked
package io.massifdb.sqllocks;

import org.jspecify.annotations.NullMarked;
