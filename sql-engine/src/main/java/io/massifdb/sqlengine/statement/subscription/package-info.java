/// What subscriptions need of a session: the port for their statements, and the writes of their
/// workers. The module `changefeed` has the rest.
@NullMarked
package io.massifdb.sqlengine.statement.subscription;

import org.jspecify.annotations.NullMarked;
