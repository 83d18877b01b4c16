/// The simple and the extended query protocol, with pipelining, and the messages of COPY.
@NullMarked
package io.massifdb.sqlengine.session.protocol;

import org.jspecify.annotations.NullMarked;
