/// Programs that run at a range: a [ScanProgram] filters, projects and aggregates rows, and a
/// [WriteProgram] updates one.
@NullMarked
package io.massifdb.expression.program;

import org.jspecify.annotations.NullMarked;
