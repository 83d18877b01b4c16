/// What the catalogs and their functions show of users' routines.
@NullMarked
package io.massifdb.systemcatalog.routine;

import org.jspecify.annotations.NullMarked;
