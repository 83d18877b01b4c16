/// Applies the publisher's changes: reads its messages ([Message]), matches its tables with local
/// ones ([Target]), and writes many changes with one statement ([Applier]).
@NullMarked
package io.massifdb.changefeed.subscription.apply;

import org.jspecify.annotations.NullMarked;
