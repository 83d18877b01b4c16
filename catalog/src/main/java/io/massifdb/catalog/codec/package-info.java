/// The stored bytes of descriptors. Start at [DescriptorCodec].
@NullMarked
package io.massifdb.catalog.codec;

import org.jspecify.annotations.NullMarked;
