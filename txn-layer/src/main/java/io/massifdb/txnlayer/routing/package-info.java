/// Routes requests to the leaseholders of their keys. [RangeSender] implements the port `KvSender`,
/// and [RangeCache] remembers where ranges are.
@NullMarked
package io.massifdb.txnlayer.routing;

import org.jspecify.annotations.NullMarked;
