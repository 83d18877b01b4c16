/// One client's conversation. [Session] answers the protocol's messages, and `SessionWiring` builds
/// the parts that it needs.
@NullMarked
package io.massifdb.sqlengine.session;

import org.jspecify.annotations.NullMarked;
