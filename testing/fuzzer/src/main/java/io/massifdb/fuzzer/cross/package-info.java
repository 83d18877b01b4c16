/// Generates schemas that combine features, and checks their migrations, dumps and backups.
@NullMarked
package io.massifdb.fuzzer.cross;

import org.jspecify.annotations.NullMarked;
