/// The ordered feed of changes: whole transactions in the order of their commits, across ranges.
/// Start with [ChangeFeed].
@NullMarked
package io.massifdb.changefeed.feed;

import org.jspecify.annotations.NullMarked;
