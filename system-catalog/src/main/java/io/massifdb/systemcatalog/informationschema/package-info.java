/// The views of `information_schema`.
@NullMarked
package io.massifdb.systemcatalog.informationschema;

import org.jspecify.annotations.NullMarked;
