/// The way to a publisher: connection strings, the port [Publishers], and the questions and
/// commands of a subscriber.
@NullMarked
package io.massifdb.changefeed.subscription.source;

import org.jspecify.annotations.NullMarked;
