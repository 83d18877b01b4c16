/// The views of `information_schema`, which the SQL standard defines.
@NullMarked
package io.massifdb.systemcatalog.informationschema;

import org.jspecify.annotations.NullMarked;
