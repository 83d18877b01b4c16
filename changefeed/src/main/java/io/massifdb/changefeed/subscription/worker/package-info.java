/// The job of a subscription ([SubscriptionJob]). It copies the tables that are new ([TableCopies])
/// and then follows the stream ([StreamFollower]).
@NullMarked
package io.massifdb.changefeed.subscription.worker;

import org.jspecify.annotations.NullMarked;
