/// The stored state of subscriptions. It lies beside the catalog and not in it, so no backup and no
/// copy of a database has a subscription or its password.
@NullMarked
package io.massifdb.changefeed.subscription.store;

import org.jspecify.annotations.NullMarked;
