/// `massif cert`. Only [io.massifdb.server.command.cert.Authority] uses Bouncy Castle, an optional
/// dependency that the distribution has and an embedding application does not get.
@NullMarked
package io.massifdb.server.command.cert;

import org.jspecify.annotations.NullMarked;
