/// Encodes requests, answers and descriptors as Protocol Buffers (`massif.kvapi.v1`). Read
/// [BatchCodec] first. No code outside this package uses the generated types.
@NullMarked
package io.massifdb.kvapi.codec;

import org.jspecify.annotations.NullMarked;
