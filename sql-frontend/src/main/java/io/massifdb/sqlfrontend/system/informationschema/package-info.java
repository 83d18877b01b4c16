/** The views of information_schema, one class each. */
@NullMarked
package io.massifdb.sqlfrontend.system.informationschema;

import org.jspecify.annotations.NullMarked;
