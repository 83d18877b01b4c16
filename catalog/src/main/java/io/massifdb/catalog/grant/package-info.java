/// The records of granted privileges and memberships, which descriptors hold.
@NullMarked
package io.massifdb.catalog.grant;

import org.jspecify.annotations.NullMarked;
