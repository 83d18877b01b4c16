/// The command `fuzz`: generated schemas, data and statements, run by two servers and compared.
/// Each mode of the command has a subpackage; `cases` and `compare` hold what the modes share.
@NullMarked
package io.massifdb.fuzzer;

import org.jspecify.annotations.NullMarked;
