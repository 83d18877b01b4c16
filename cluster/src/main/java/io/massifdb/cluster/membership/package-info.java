/// How nodes become a cluster: identity on disk, the one-time initialisation, joining, the wait
/// before a migration, and the address book. [io.massifdb.cluster.membership.Membership] is the
/// type to read first.
@NullMarked
package io.massifdb.cluster.membership;

import org.jspecify.annotations.NullMarked;
